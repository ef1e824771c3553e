import { canonical, contextHash, isRecord, plain } from "./canonical-json.js";
import { ApprovalsClient } from "./client.js";
import type { Approval, CreateApproval, Preview } from "./contracts.js";
import { ApprovalsError, Rejected } from "./errors.js";
import { type ApprovalsClientOptions, newKey } from "./exchange.js";
import { withdrawnAtExit } from "./exit.js";
import { Counts, keyOf, stepOfEnvironment } from "./step.js";

/** The fields of a request, and how to ask. */
export interface AskOptions extends Omit<CreateApproval, "title"> {
  /**
   * Names what asks, so that it finds its question again when it is started anew after a kill: any JSON value that the new process can make again, such as
   * `[threadId, toolCallId]`. Absent: the variables of the CI system that name the run, attempt and job. Without these every call asks anew.
   */
  step?: unknown;
  /** Names the question itself instead, for ever: who asks with the key of an approved request gets that approval. */
  idempotencyKey?: string | undefined;
  /** Ends the wait; the request stays open, unless `cancelOnExit` is set. */
  signal?: AbortSignal | undefined;
  /** Withdraws the request when the process is told to end, so that nobody is asked for a job that was cancelled. */
  cancelOnExit?: boolean | undefined;
  /** Gets the request while people decide. Absent: the link to it is printed on standard error. */
  onAsked?: ((approval: Approval) => void) | undefined;
}

/** The reason of a withdrawal, by which the next start knows it. The other clients have the same. */
const ended = "The program that asked has ended.";

/** Because a second gate must not go on under the approval of the first, we count for the whole process. */
const counts = new Counts();

interface Asking {
  request: CreateApproval;
  /** Grows where an earlier answer does not count. */
  key: string;
  signal: AbortSignal | undefined;
  onAsked: (approval: Approval) => void;
}

/** Asks people, and lets the program go on only when they have approved. */
export class Gate {
  private readonly options: ApprovalsClientOptions;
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
   * Asks, waits for as long as it takes, and returns the approval.
   *
   * @throws NotApproved for every reason not to proceed. Its subclass `Rejected` covers a rejection, cancellation or timeout.
   */
  async ask(title: string, options: AskOptions = {}): Promise<Approval> {
    const { step = stepOfEnvironment(), idempotencyKey, signal, cancelOnExit = false, onAsked = this.print, ...fields } = options;
    // A copy, because the caller could change the context while people decide, and a repeated request has to be the same.
    const request = plain({ ...fields, title }) as unknown as CreateApproval;
    const question = idempotencyKey === undefined && step !== undefined ? keyOf(step, request) : undefined;
    const count = question === undefined ? 0 : counts.take(question);
    try {
      const asking = { request, key: idempotencyKey ?? (question === undefined ? newKey() : keyOf(step, request, count)), signal, onAsked };
      return await (cancelOnExit ? this.decideOrWithdraw(asking) : this.decide(asking));
    } catch (failure) {
      if (question !== undefined && !(failure instanceof Rejected)) counts.giveBack(question, count);
      throw failure;
    }
  }

  /**
   * Returns the approval if the server says that it holds now. Call this immediately before an action that does not directly follow `ask`.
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
   * Wraps a function so that each call first asks people, who see its arguments. It runs with exactly those.
   *
   * @param title May name members of the only argument, or positions: `Refund {amount} to {customer}`, `Delete {0}`.
   * @param run Its arguments are JSON values. One object is the context of the request; other arguments are in its member `arguments`.
   */
  approved<A extends unknown[], R>(title: string, options: AskOptions, run: (...args: A) => R): (...args: A) => Promise<Awaited<R>>;
  approved<A extends unknown[], R>(title: string, run: (...args: A) => R): (...args: A) => Promise<Awaited<R>>;
  approved<A extends unknown[], R>(title: string, ...rest: [AskOptions, (...args: A) => R] | [(...args: A) => R]): (...args: A) => Promise<unknown> {
    const [options, run] = rest.length === 2 ? rest : [{}, rest[0]];
    return async (...args) => {
      // People see this copy, and the function gets it. The caller could change an object while they decide.
      const frozen = plain(args, false) as unknown as A;
      const [only] = frozen;
      const named = frozen.length === 1 && isRecord(only) ? only : undefined;
      const context = { ...options.context, ...(named ?? { arguments: frozen }) };
      const approval = await this.ask(filled(title, named ?? Object.fromEntries(frozen.entries())), { ...options, context });
      if (approval.contextHash !== contextHash(context)) throw new ApprovalsError("This call does not match the approved context.", 409, { code: "context-mismatch" });
      return await run(...frozen);
    };
  }

  private async decide(asking: Asking): Promise<Approval> {
    const { request, signal, onAsked } = asking;
    while (true) {
      const asked = await this.client.create(request, asking.key, signal);
      if (asked.decision?.reason === ended) {
        // The same step asked before, and withdrew its question when it was stopped. That is no answer for this one.
        asking.key += "+";
        continue;
      }
      if (asked.status === "pending") {
        onAsked(asked);
        await this.client.waitForDecision(asked.id, signal).catch(ignoreExpiry);
      }
      return this.check(asked.id, signal);
    }
  }

  private decideOrWithdraw(asking: Asking): Promise<Approval> {
    const withdraw = async () => {
      // The key finds the request also when its answer never came.
      const { id, status } = await this.client.create(asking.request, asking.key);
      if (status === "pending") await this.client.cancel(id, ended);
    };
    return withdrawnAtExit(withdraw, async () => {
      try {
        return await this.decide(asking);
      } catch (failure) {
        if (asking.signal?.aborted) await withdraw();
        throw failure;
      }
    });
  }

  private readonly print = ({ id }: Approval) => console.error(`Waiting for ${this.client.url}/approvals/${id}`);
}

/** Asks the service at `APPROVALS_URL` with the key in `APPROVALS_TOKEN`. */
export const gate = new Gate();

/** A wait reports a revocation as expiry. The check that follows distinguishes them. */
function ignoreExpiry(failure: unknown): void {
  if (!(failure instanceof ApprovalsError) || failure.code !== "expired") throw failure;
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
