import type { Approval, Problem, ReasonCode, Suggestion } from "./contracts.js";
import { logLine, logLines } from "./log.js";

/**
 * The action must not run. The request was rejected, cancelled or timed out, the approval has expired or was revoked, or the server refused
 * the call or could not be reached.
 */
export class NotApproved extends Error {
  override name = "NotApproved";

  /** The request, if the server returned it. */
  readonly approval: Approval | null = null;

  /** The explanation to show to a person. */
  readonly reason: string = this.message;

  constructor(message = "", options?: ErrorOptions) {
    // Programs print errors, and a message can contain anyone's text.
    super(logLine(message), options);
  }
}

/** The service refused a call, or did not answer in any attempt. */
export class ApprovalsError extends NotApproved {
  override name = "ApprovalsError";

  /** The HTTP status; null when there was no answer. */
  readonly status: number | null;

  /** One of the stable codes of the service, such as `already-decided`; `http-STATUS` for an answer without one. */
  readonly code: string;

  /** The problem details of the answer; null when it had none. */
  readonly problem: Problem | null;

  /** How long the service asks to wait; null when it does not ask. */
  readonly retryAfterMs: number | null;

  override readonly approval: Approval | null;

  constructor(message: string, status: number | null = null, problem: Problem | null = null, retryAfterMs: number | null = null, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.status = status;
    this.problem = problem;
    this.approval = (problem?.["approval"] as Approval | undefined) ?? null;
    this.retryAfterMs = retryAfterMs;
    this.code = problem?.code ?? (status === null ? "unavailable" : `http-${status}`);
    hide(this, "approval", "problem", "reason");
  }

  /** The call may have had its effect. Repeat it with the same key to find out. */
  get outcomeUnknown(): boolean {
    return this.status === null || this.status >= 500;
  }

  /** The same call may succeed later. */
  get canRetry(): boolean {
    return this.outcomeUnknown || this.status === 429 || this.status === 408 || this.code === "in-flight";
  }
}

/** The client cannot connect because of its configuration. Nothing was sent, and no retry can help. */
export class ConnectionSetupError extends ApprovalsError {
  override get outcomeUnknown(): boolean {
    return false;
  }
}

/** The connection failed, or the response did not arrive. */
export class NoResponseError extends ApprovalsError {
  static {
    // Temporal's retry policies identify an error by the name of its class, and this class is not public.
    Object.defineProperty(this, "name", { value: "ApprovalsError" });
  }

  /** The cause, without the outcome of the single call. */
  readonly outage: string;

  constructor(outage: string, outcome: string, cause: unknown) {
    super(`${outage}; ${outcome}.`, null, null, null, cause);
    this.outage = `${outage}.`;
    hide(this, "outage");
  }
}

/** Something other than the server responded, such as a sign-in or maintenance page. */
export class ProxyError extends ApprovalsError {
  constructor(url: string) {
    super(`A proxy responded instead of the server at ${url}; the outcome is unknown.`);
  }
}

/** A token source supplied no token, or the server refused its token. The call had no effect. */
export class TokenError extends ApprovalsError {
  private readonly isWithinGrace: boolean;

  constructor(message: string, problem: Problem | null, isWithinGrace: boolean, cause?: unknown) {
    super(message, 401, problem, null, cause);
    this.isWithinGrace = isWithinGrace;
  }

  override get canRetry(): boolean {
    return this.isWithinGrace;
  }
}

/** People did not approve: they rejected, nobody decided in time, or the request was cancelled. */
export class Rejected extends NotApproved {
  override name = "Rejected";

  /** The decided request. */
  override readonly approval: Approval;

  /** What people said, or else the cause, such as `timeout`. */
  override readonly reason: string;

  /** `changes-requested` if an approver asks for a changed request. */
  readonly reasonCode: ReasonCode | null;

  /** The values that the approver suggests. They are not approved. */
  readonly suggestion: Suggestion | null;

  constructor(approval: Approval) {
    const { title, status, decision } = approval;
    const reason = reasonOf(approval);
    const requestsChanges = decision?.reasonCode === "changes-requested";
    super(requestsChanges ? `Changes requested: ${title}: ${reason}` : `${title} was ${status}: ${reason}`);
    this.reasonCode = decision?.reasonCode ?? null;
    this.suggestion = decision?.suggestion ?? null;
    this.approval = approval;
    this.reason = logLines(reason);
    hide(this, "name", "approval", "reason", "reasonCode", "suggestion");
    // A decision is not a defect, so it has no stack frames. The name of this class would misdescribe a cancellation.
    this.stack = `NotApproved: ${this.message}`;
  }
}

/** Runtimes print every enumerable property of an uncaught error. */
function hide(error: Error, ...names: string[]): void {
  for (const name of names) Object.defineProperty(error, name, { enumerable: false });
}

export function reasonOf({ decision }: Approval): string {
  return decision?.supersededBy ? `replaced by ${decision.supersededBy}` : (decision?.reason ?? decision?.cause ?? "no decision");
}
