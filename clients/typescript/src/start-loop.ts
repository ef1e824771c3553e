import { revokedError } from "./check.js";
import type { Approval } from "./contracts.js";
import type { DecisionWaits } from "./decision-waits.js";
import { ApprovalsError, type NotApproved, ProxyError, Rejected } from "./errors.js";
import { type Exchange, newKey } from "./exchange.js";
import { pathOf } from "./paths.js";
import { Backoff, pause } from "./timing.js";
import { WaitNotice } from "./wait-notice.js";

/** Starts actions. The server says whether to go, wait or stop. */
export class StartLoop {
  private readonly exchange: Exchange;
  private readonly waits: DecisionWaits;

  constructor(exchange: Exchange, waits: DecisionWaits) {
    this.exchange = exchange;
    this.waits = waits;
  }

  /** Returns the approval as soon as the run with this key may start its action. */
  run(id: string, key: string, signal: AbortSignal | undefined, reportsResult = false): Promise<Approval> {
    const notice = new WaitNotice();
    return this.repeat(async () => {
      try {
        return await this.attempt(id, key, signal, reportsResult);
      } catch (failure) {
        if (!(failure instanceof ApprovalsError) || failure.code !== "not-decided") throw failure;
        notice.print(failure.message);
      }
      await this.untilDecided(id, signal);
      return this.attempt(id, key, signal, reportsResult);
    }, signal);
  }

  /** Like `run` for a decided request, but does not use up the approval, so any process can repeat the call. */
  runUnclaimed(id: string, signal: AbortSignal | undefined, reportsResult: boolean): Promise<Approval> {
    const key = newKey();
    return this.repeat(() => this.send(id, { claim: false, ...(reportsResult && { reportsResult }) }, key, signal), signal);
  }

  /** Waits for the decision, whatever it is, on the connections that all waits share. */
  async untilDecided(id: string, signal: AbortSignal | undefined, wasPending = false): Promise<void> {
    try {
      await this.waits.run(id, signal, wasPending);
    } catch (failure) {
      // A wait reports a revocation as expiry. The call that follows distinguishes them.
      if (!(failure instanceof ApprovalsError) || failure.code !== "expired") throw failure;
    }
  }

  /**
   * Repeats the last step before an action for as long as the server says to wait, or is unavailable.
   *
   * @param step Covers every approval that the action depends on, because each can expire or be revoked during a wait.
   */
  async repeat<R>(step: () => Promise<R>, signal: AbortSignal | undefined): Promise<R> {
    const backoff = new Backoff();
    const notice = new WaitNotice();
    let attemptsLeft = this.exchange.maxAttempts;
    while (true) {
      try {
        return await step();
      } catch (failure) {
        if (!(failure instanceof ApprovalsError)) throw failure;
        if (saysToWait(failure)) notice.print(failure.message);
        else if (!failure.canRetry) throw failure;
        else if (this.isOutage(failure)) notice.print(`${failure.message} Retrying.`);
        else if (--attemptsLeft <= 0) throw failure;
        // The next run should follow its predecessor without a long gap.
        if (failure.code === "in-progress") backoff.reset();
        await pause(backoff.next(failure.retryAfterMs), signal);
      }
    }
  }

  /** Calls `start` once. The server does not hold the call open, because each waiting gate would then need a connection. */
  attempt(id: string, key: string, signal: AbortSignal | undefined, reportsResult = false): Promise<Approval> {
    return this.send(id, reportsResult ? { reportsResult } : undefined, key, signal);
  }

  private async send(id: string, options: object | undefined, key: string, signal: AbortSignal | undefined): Promise<Approval> {
    const call = { method: "POST", path: pathOf(id, "/start"), key, signal, ...(options && { body: JSON.stringify(options) }) } as const;
    const { status, headers, body } = await this.exchange.inTurn<Approval>(call).catch((failure: unknown) => {
      throw failure instanceof ApprovalsError ? errorOf(failure) : failure;
    });
    const mayStart = status === 200 && headers.get("Approval-Status") === "approved";
    if (mayStart && body) return body;
    throw new ProxyError(this.exchange.url);
  }

  /** A URL at which the server has never responded may be wrong. A proxy's sign-in page does not go away either. */
  private isOutage(failure: ApprovalsError): boolean {
    return this.exchange.hasResponded && !(failure instanceof ProxyError);
  }
}

/** A 408 without a code is a proxy's timeout. A check reports a freeze with another status. */
function saysToWait({ status, code, problem }: ApprovalsError): boolean {
  return code === "frozen" || (status === 408 && Boolean(problem?.code));
}

/** A refused start throws the same errors as a failed check. */
function errorOf(refusal: ApprovalsError): NotApproved {
  const { code, approval } = refusal;
  if (!approval) return refusal;
  if (code === "not-approved") return new Rejected(approval);
  return code === "revoked" ? revokedError(approval) : refusal;
}
