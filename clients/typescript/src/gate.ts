import { loadBuiltins } from "./builtins.js";
import { canonical, contextHash, isRecord, plain } from "./canonical-json.js";
import { describeHold, describeRejection } from "./check.js";
import { ApprovalsClient, startLoop, type StartOptions, transport, withdraw } from "./client.js";
import type { Approval, CreateApproval, Preview } from "./contracts.js";
import { ApprovalsError, Rejected } from "./errors.js";
import { type ApprovalsClientOptions, newKey } from "./exchange.js";
import { withdrawnAtExit } from "./exit.js";
import { offer } from "./handover.js";
import { isMethod, withStateNote } from "./hidden-state.js";
import { isGeneratorFunction, runAndReport } from "./report.js";
import { createWithSource, warnIfGoingBack } from "./source.js";
import { RunStarters } from "./starters.js";
import { Counts, isNamedByEnvironment, keyOf, stepOfEnvironment } from "./step.js";

/** The fields of a request, and how to ask. */
export interface AskOptions extends Omit<CreateApproval, "title"> {
  /**
   * Names the step, which then gets the same approval whenever it is replayed: any JSON value, such as `[threadId, toolCallId]`.
   * Without it, a restarted CI job resumes a pending or unused approval, and any other call asks again.
   */
  step?: unknown;
  /** Names the question itself instead, for ever: who asks with the key of an approved request gets that approval. */
  idempotencyKey?: string | undefined;
  /** Ends the wait; the request stays open, unless `cancelOnExit` is true. */
  signal?: AbortSignal | undefined;
  /** Whether SIGINT, SIGTERM and SIGHUP cancel the request. By default they do in a CI job, unless the step is named. */
  cancelOnExit?: boolean | undefined;
  /** Gets the request while people decide. Absent: its link and `starters.summary` are printed on standard error. */
  onAsked?: ((approval: Approval) => void) | undefined;
}

/** Because a second gate must not go on under the approval of the first, we count for the whole process. */
const counts = new Counts();

/** Options of this package's own callers. Symbols keep them out of the request. */
const startsAction = Symbol("startsAction");
const promisesResult = Symbol("promisesResult");
const runsMethod = Symbol("runsMethod");
export const collectsLater = Symbol("collectsLater");

interface OwnOptions {
  [startsAction]?: true;
  /** The start opens an attempt, and newer runs of the concurrency group wait for its result. */
  [promisesResult]?: boolean;
  [runsMethod]?: boolean;
  /** The key finds the request only until the caller has collected it. */
  [collectsLater]?: true;
}

interface Asking {
  request: CreateApproval;
  /** Grows where an earlier answer does not count. */
  key: string;
  /** Whether the key asks again after its approval was collected. */
  isReusable: boolean;
  collects: boolean;
  /** Whether the caller starts the approval itself. */
  isLater: boolean;
  reportsResult: boolean;
  hasHiddenState: boolean;
  /** The current request, once the server has returned it. */
  asked?: Approval;
  signal: AbortSignal | undefined;
  onAsked: (approval: Approval) => void;
}

/** Asks people, and lets the program go on only when they have approved. */
export class Gate {
  private readonly options: ApprovalsClientOptions;
  private readonly starters = new RunStarters();
  private made: ApprovalsClient | undefined;

  constructor(options: ApprovalsClientOptions = {}) {
    // A restart of the service must not end a program that is ready to wait for hours.
    this.options = { maxAttempts: 10, ...options };
  }

  /** Made when it is first needed, because a program may read its settings only after its imports. */
  get client(): ApprovalsClient {
    return (this.made ??= new ApprovalsClient(this.options));
  }

  /**
   * Asks, waits for as long as it takes, and returns the approval. In CI, the starters that the platform names cannot vote,
   * and a request with `concurrency` has the commits of the job's Git checkout.
   *
   * @throws NotApproved for every reason not to proceed. Its subclass `Rejected` covers a rejection, cancellation or timeout.
   */
  async ask(title: string, options: AskOptions = {}): Promise<Approval> {
    const { [runsMethod]: hasHiddenState = false, ...all }: AskOptions & OwnOptions = options;
    const { [startsAction]: isAction = false, [collectsLater]: isLater = false, [promisesResult]: reportsResult = false, ...given } = all;
    const { step = stepOfEnvironment(), idempotencyKey, signal, cancelOnExit, onAsked = this.print, ...fields } = given;
    const isNamed = given.step !== undefined || idempotencyKey !== undefined || isNamedByEnvironment();
    const collects = !isNamed && (step !== undefined || isAction);
    const isReusable = isLater || (collects && step !== undefined);
    // A copy, because the caller could change the context while people decide, and a repeated request has to be the same.
    const request = plain({ ...fields, title }) as unknown as CreateApproval;
    const question = idempotencyKey === undefined && step !== undefined ? keyOf(step, request) : undefined;
    const count = question === undefined ? 0 : counts.take(question);
    try {
      const key = idempotencyKey ?? (question === undefined ? newKey() : keyOf(step, request, count));
      const asking = { request, key, isReusable, collects, isLater, reportsResult, hasHiddenState, signal, onAsked };
      const cancels = cancelOnExit ?? (!isNamed && step !== undefined);
      return await (cancels ? this.decideOrWithdraw(asking, cancelOnExit === true) : this.decide(asking));
    } catch (failure) {
      if (question !== undefined && !(failure instanceof Rejected)) counts.giveBack(question, count);
      throw isNamed && request.concurrency ? withStepAdvice(failure) : failure;
    }
  }

  /**
   * Waits until the action of an existing request may start, and records the start. See `ApprovalsClient.start`.
   *
   * @throws NotApproved for every reason not to proceed.
   */
  start(id: string, options?: StartOptions): Promise<Approval> {
    return this.client.start(id, options);
  }

  /**
   * Returns the approval if the server says that it holds now. Unlike `start`, this call does not wait or use up the approval.
   *
   * @throws NotApproved if the approval is pending, rejected, cancelled, expired or revoked, or if the server cannot be reached.
   */
  check(id: string, signal?: AbortSignal): Promise<Approval> {
    return this.client.check(id, signal);
  }

  /** Shows who would be asked. Nothing is stored or sent. */
  preview(title: string, fields: Omit<CreateApproval, "title"> = {}): Promise<Preview> {
    return this.client.preview({ ...fields, title });
  }

  /**
   * Wraps a function so that each call first asks people, who see its arguments. It runs with exactly those, once for
   * each approval, and its result is reported. The call is refused if an argument differs from an approved input of the same name.
   *
   * @param title May name members of the only argument, or positions: `Refund {amount} to {customer}`, `Delete {0}`.
   * @param run Its arguments are JSON values. One object is the context of the request; other arguments are in its member `arguments`.
   */
  approved<A extends unknown[], R>(title: string, options: AskOptions, run: (...args: A) => R): (...args: A) => Promise<Awaited<R>>;
  approved<A extends unknown[], R>(title: string, run: (...args: A) => R): (...args: A) => Promise<Awaited<R>>;
  approved<A extends unknown[], R>(title: string, ...rest: [AskOptions, (...args: A) => R] | [(...args: A) => R]): (...args: A) => Promise<unknown> {
    const [options, run] = rest.length === 2 ? rest : [{}, rest[0]];
    const reportsResult = !isGeneratorFunction(run);
    const call = async (receiver: unknown, args: A) => {
      // People see this copy, and the function gets it. The caller could change an object while they decide.
      const frozen = plain(args, false) as unknown as A;
      const [only] = frozen;
      const named = frozen.length === 1 && isRecord(only) ? only : undefined;
      const context = { ...options.context, ...(named ?? { arguments: frozen }) };
      const own: OwnOptions = { [startsAction]: true, [promisesResult]: reportsResult, [runsMethod]: isMethod(run, receiver) };
      const asking = { ...options, context, ...own };
      const asked = this.ask(filled(title, named ?? Object.fromEntries(frozen.entries())), asking);
      const [approval] = await Promise.all([asked, loadBuiltins()]);
      return await runAndReport(this.client, approval, () => {
        requireApproved(approval, context, named ?? {});
        return run(...frozen);
      });
    };
    return async function (this: unknown, ...args) {
      return await call(this, args);
    };
  }

  private async decide(asking: Asking): Promise<Approval> {
    const { signal, onAsked } = asking;
    const loop = this.client[startLoop];
    while (true) {
      delete asking.asked;
      const asked = await this.createOrRenew(asking);
      asking.asked = asked;
      if (asked.decision?.reasonCode === "withdrawn") {
        // The same step asked before, and withdrew its question when it was stopped. That is no answer for this one.
        asking.key += "+";
        continue;
      }
      await warnIfGoingBack(this.client[transport], asked);
      if (asked.status === "pending") {
        onAsked(asked);
        await loop.untilDecided(asked.id, signal, true);
      }
      if (asking.isLater) return loop.repeat(() => this.check(asked.id, signal), signal);
      if (!asking.collects) return loop.runUnclaimed(asked.id, signal, asking.reportsResult);
      try {
        const runKey = newKey();
        const approval = await loop.run(asked.id, runKey, signal, asking.reportsResult);
        offer(asked.id, runKey);
        return approval;
      } catch (failure) {
        if (!(failure instanceof ApprovalsError) || failure.code !== "already-collected") throw failure;
        // Another process with the same key has used the approval first.
        if (!asking.isReusable) throw failure;
      }
    }
  }

  /** A timeout is nobody's answer, so a restarted job asks again, unless that could replace a newer run of its group. */
  private async createOrRenew(asking: Asking): Promise<Approval> {
    const found = await this.create(asking, asking.signal);
    const hasTimedOut = found.status === "rejected" && found.decision?.cause === "timeout";
    if (!hasTimedOut || !asking.collects || !asking.isReusable || asking.request.concurrency) return found;
    await this.client.collect(found.id, found.id, asking.signal);
    return this.create(asking, asking.signal);
  }

  private create({ request, key, isReusable, hasHiddenState }: Asking, signal?: AbortSignal): Promise<Approval> {
    const fields = hasHiddenState ? withStateNote(request) : request;
    return this.starters.create(fields, key, (named, next) => createWithSource(named, (body) =>
      isReusable ? this.client.createUntilCollected(body, next, signal) : this.client.create(body, next, signal)));
  }

  private decideOrWithdraw(asking: Asking, isExplicit: boolean): Promise<Approval> {
    const cancel = async () => {
      // The key finds the request even if its response never arrived.
      const { id, status } = asking.asked ?? (await this.create(asking));
      if (status === "pending") await this.client[withdraw](id).catch(ignoreDecided);
    };
    return withdrawnAtExit({ withdraw: cancel, forcesExit: isExplicit }, async () => {
      try {
        return await this.decide(asking);
      } catch (failure) {
        if (isExplicit && asking.signal?.aborted) await cancel();
        throw failure;
      }
    });
  }

  private readonly print = (approval: Approval) => {
    const { id, starters, hold } = approval;
    if (starters) console.error(starters.summary);
    console.error(`Waiting for ${this.client.url}/approvals/${id}`);
    if (hold) console.error(`${describeRejection(approval)}On hold ${describeHold(hold)}`);
  };
}

/** Asks the service at `APPROVALS_URL` with the key in `APPROVALS_TOKEN`. */
export const gate = new Gate();

function requireApproved(approval: Approval, context: Record<string, unknown>, named: Record<string, unknown>): void {
  const mismatch = (message: string) => new ApprovalsError(message, 409, { code: "context-mismatch" });
  if (approval.contextHash !== contextHash(context)) throw mismatch("This call does not match the approved context.");
  for (const [name, value] of Object.entries(approval.decision?.inputs ?? {})) {
    if (value === null || !Object.hasOwn(named, name) || canonical(named[name]) === canonical(value)) continue;
    throw mismatch(`The approvers chose ${canonical(value)} for ${name}, but the call has ${canonical(named[name])}.`);
  }
}

/** A named step can be stopped by a later step of its own program. */
function withStepAdvice(failure: unknown): unknown {
  // If the repeated create is refused instead of the start, the server gives this advice.
  if (!(failure instanceof ApprovalsError) || failure.code !== "superseded") return failure;
  const advice = "If a program has several named steps, set concurrency only on the last one.";
  return new ApprovalsError(`${failure.message} ${advice}`, failure.status, failure.problem);
}

function ignoreDecided(failure: unknown): void {
  if (!(failure instanceof ApprovalsError) || failure.code !== "already-decided") throw failure;
}

/** A title is one line of at most 200 characters. Whatever is cut off is in the context. */
function filled(title: string, values: Record<string, unknown>): string {
  const text = title.replace(/\{(\w+)\}/g, (_, name: string) => {
    if (!Object.hasOwn(values, name)) throw new TypeError(`The title refers to "${name}", which is not an argument of this call.`);
    const value = values[name];
    return (typeof value === "string" ? value : canonical(value)).replace(/\s+/g, " ");
  });
  const characters = Array.from(text);
  return characters.length > 200 ? `${characters.slice(0, 199).join("")}…` : text;
}
