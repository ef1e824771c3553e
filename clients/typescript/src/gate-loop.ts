// The gate's sequence: ask, wait, start, act and report. The server says whether to go, wait or stop.
// docs/reference/gate-outcomes.md lists the outcomes.
import { check } from "./check.js";
import type { Approval, ResultReport } from "./contracts.js";
import type { DecisionWaits } from "./decision-waits.js";
import { enclose, parentRefusal } from "./enclosing.js";
import { ApprovalsError, ProxyError } from "./errors.js";
import type { Exchange } from "./exchange.js";
import { abandonedAtExit, exitSignal, processExitCode, refuseIfExiting, reportedAtExit } from "./exit.js";
import { hasGroup } from "./groups.js";
import { offer } from "./handover.js";
import { log } from "./log.js";
import { Notices, saysToWait } from "./notices.js";
import { pathOf } from "./paths.js";
import type { Question } from "./question.js";
import { isGenerator, notRunResult, resultCall, returnedResult, thrownResult } from "./results.js";
import { Start } from "./start.js";
import { Backoff, pause } from "./timing.js";
import { formatTime } from "./wait-lines.js";

/** Other runs of a concurrency group wait for a result, so its report outlasts a restart of the server. */
const patienceInGroupMs = 300_000;

/** A caller that is being cancelled must not wait for minutes. */
const patienceAfterAbortMs = 10_000;

type Signal = AbortSignal | undefined;

/** One call of `approved`, `ask` or `start`, or one question of an agent. */
export class GateLoop {
  private readonly exchange: Exchange;
  private readonly waits: DecisionWaits;
  private readonly reportsResult: boolean;
  private readonly notices: Notices;
  private verifyCheckout: () => void = () => undefined;
  /** A start that promises a result, until the action begins. */
  private promised: Start | undefined;
  private notRunReport: Promise<void> | undefined;
  private releaseSignals: (() => Promise<void>) | undefined;

  constructor(exchange: Exchange, waits: DecisionWaits, reportsResult = false) {
    this.exchange = exchange;
    this.waits = waits;
    this.reportsResult = reportsResult;
    this.notices = new Notices(exchange.url);
  }

  /** The whole sequence. `ask` leads to the method of that name, by way of `Gate.ask`, which applications mock in tests. */
  async run<R>(ask: () => Promise<Approval>, verify: (approval: Approval) => void, action: () => R): Promise<Awaited<R>> {
    try {
      const approval = await ask();
      verify(approval);
      refuseIfExiting();
      this.promised = undefined;
      return await this.act(approval, action);
    } catch (failure) {
      await this.reportNotRun(failure);
      throw failure;
    } finally {
      await this.releaseSignals?.();
    }
  }

  /** Creates or resumes the request, waits for its decision, and starts it. */
  async ask(question: Question, signal: Signal, onAsked?: (approval: Approval) => void): Promise<Approval> {
    if (onAsked) this.notices.url = undefined;
    while (true) {
      const asked = await question.create({ signal, onRetry: this.notices.reportWait });
      const refusal = parentRefusal(asked);
      if (refusal) {
        await question.withdraw();
        throw refusal;
      }
      let decided: Approval | undefined = asked;
      if (asked.status === "pending") {
        if (onAsked) onAsked(asked);
        else if (asked.starters) log(asked.starters.summary);
        this.notices.reportRequest(asked);
        decided = await this.waitForDecision(asked.id, signal);
      }
      // The start explains a rejection or a lapse, wherever the checkout is.
      this.verifyCheckout = () => decided?.status === "approved" && question.facts.verifyCheckout(asked);
      try {
        return await this.use(question, asked, signal);
      } catch (failure) {
        // Another process with the same key has used the approval.
        const isUsed = failure instanceof ApprovalsError && failure.code === "already-collected";
        if (!isUsed || !question.isReusable) throw failure;
      }
    }
  }

  /** Waits until an existing request may start. The caller acts and reports. */
  start(id: string, key: string, signal: Signal): Promise<Approval> {
    return this.repeat(async () => {
      try {
        return await this.startNow(id, key, signal);
      } catch (failure) {
        if (!(failure instanceof ApprovalsError) || failure.code !== "not-decided") throw failure;
        this.stopIfEndless(failure);
        this.notices.reportWait(failure);
      }
      await this.waitForDecision(id, signal);
      return this.startNow(id, key, signal);
    }, signal);
  }

  /** Like `start`, but throws instead of waiting. */
  startNow(id: string, key: string, signal: Signal): Promise<Approval> {
    return this.send(new Start(this.exchange, id, { key, reportsResult: this.reportsResult }), signal);
  }

  /**
   * Repeats a step for as long as the server says to wait, or is unavailable.
   *
   * @param step Covers every approval that the action depends on, because each can expire or be revoked during a wait.
   */
  async repeat<R>(step: () => Promise<R>, signal: Signal): Promise<R> {
    const backoff = new Backoff();
    let attemptsLeft = this.exchange.maxAttempts;
    while (true) {
      try {
        return await step();
      } catch (failure) {
        if (!(failure instanceof ApprovalsError)) throw failure;
        if (failure.code === "expired") throw this.explainExpiry(failure);
        this.stopIfEndless(failure);
        if (!saysToWait(failure) && !failure.canRetry) throw failure;
        if (saysToWait(failure) || this.isOutage(failure)) this.notices.reportWait(failure);
        else if (--attemptsLeft <= 0) throw failure;
        // The next run should follow its predecessor without a long gap.
        if (failure.code === "in-progress") backoff.reset();
        await pause(backoff.next(failure.retryAfterMs), signal);
      }
    }
  }

  /** Undefined after an expiry or a revocation. The call that follows distinguishes them. */
  private async waitForDecision(id: string, signal: Signal): Promise<Approval | undefined> {
    try {
      return await this.waits.run(id, signal, this.notices);
    } catch (failure) {
      if (!(failure instanceof ApprovalsError) || failure.code !== "expired") throw failure;
      return undefined;
    }
  }

  private async use({ use }: Question, { id, attempts }: Approval, signal: Signal): Promise<Approval> {
    if (use === "later") return this.repeat(() => check(this.exchange, pathOf(id), signal), signal);
    const { reportsResult } = this;
    const start = new Start(this.exchange, id, { claims: use === "claim", reportsResult, earlierAttempts: attempts });
    if (reportsResult) {
      this.promised = start;
      this.releaseSignals ??= abandonedAtExit(() => this.reportNotRun(undefined));
      refuseIfExiting();
    }
    const approval = await this.repeat(() => this.send(start, signal), signal);
    if (use === "claim") offer(id, start.key);
    return approval;
  }

  private async send(start: Start, signal: Signal): Promise<Approval> {
    // A change that is undone costs no approval.
    this.verifyCheckout();
    const approval = await start.send(signal);
    this.verifyCheckout();
    return approval;
  }

  private act<R>(approval: Approval, action: () => R): Promise<Awaited<R>> {
    const { id, attempts: attempt } = approval;
    let isRunning = true;
    const lastReport = (result: ResultReport) => {
      return isRunning ? this.exchange.forOtherThread(resultCall(id, result, { attempt })) : undefined;
    };
    const report = (result: ResultReport) => {
      isRunning = false;
      const call = resultCall(id, result, { attempt });
      return this.persist(id, () => this.exchange.repeat(call), hasGroup(approval) ? patienceInGroupMs : 0);
    };
    return reportedAtExit({ id, prepare: () => this.exchange.token(), lastReport }, async (): Promise<Awaited<R>> => {
      try {
        const earlierCode = processExitCode();
        const result = await enclose(approval, action);
        const code = processExitCode();
        const returned = returnedResult(approval, code !== 0 && code !== earlierCode ? code : result);
        if (returned.message) log(`${returned.message} The deployment is reported as failed.`);
        if (!isGenerator(result)) await report(returned);
        else if (hasGroup(approval)) log(`The function returned a generator. When it ends, call reportResult for ${id}.`);
        return result;
      } catch (error) {
        await report(thrownResult(error));
        throw error;
      } finally {
        isRunning = false;
      }
    });
  }

  /** A start that promised a result holds its group until there is one, even if the response to that start never arrived. */
  private reportNotRun(failure: unknown): Promise<void> {
    const report = async (start: Start | undefined) => {
      if (!start || !(await start.abandon())) return;
      const result = notRunResult(failure, exitSignal());
      const send = async () => {
        const owner = start.ownerOfResult(start.confirmed ?? (await this.exchange.repeat<Approval>({ path: pathOf(start.id) })));
        if (owner) await this.exchange.repeat(resultCall(start.id, result, owner));
      };
      await this.persist(start.id, send, failure instanceof ApprovalsError ? patienceInGroupMs : patienceAfterAbortMs);
    };
    return (this.notRunReport ??= report(this.promised));
  }

  /** Never throws, because a failure to report changes nothing for the caller. */
  private async persist(id: string, send: () => Promise<unknown>, patienceMs: number): Promise<void> {
    try {
      await (patienceMs > 0 ? this.repeat(send, AbortSignal.timeout(patienceMs)) : send());
    } catch (failure) {
      // A later replay or another run has taken over.
      const isExpected = failure instanceof ApprovalsError && ["already-reported", "already-collected"].includes(failure.code);
      if (!isExpected) log(`The result of approval ${id} could not be reported: ${String(failure)}`);
    }
  }

  private stopIfEndless(failure: ApprovalsError): void {
    const refusal = saysToWait(failure) && parentRefusal(failure.approval);
    if (refusal) throw refusal;
  }

  private explainExpiry(failure: ApprovalsError): ApprovalsError {
    const { obstacle } = this.notices;
    const end = failure.approval?.validUntil;
    if (!obstacle || !end) return failure;
    const message = `The approval expired at ${formatTime(end)} while it waited for ${obstacle}.`;
    return new ApprovalsError(message, failure.status, failure.problem);
  }

  /** A URL at which the server has never responded may be wrong. A proxy's sign-in page does not go away either. */
  private isOutage(failure: ApprovalsError): boolean {
    return this.exchange.hasResponded && !(failure instanceof ProxyError);
  }
}
