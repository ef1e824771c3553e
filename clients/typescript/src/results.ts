// The results that a gate reports.
import type { Approval, ResultReport } from "./contracts.js";
import { ApprovalsError, NotApproved } from "./errors.js";
import { type Call, newKey } from "./exchange.js";
import { pathOf } from "./paths.js";

const notRun = "The action did not run.";

/** The server accepts 2,000 UTF-16 code units. */
const longestMessage = 1_000;

export function resultCall(id: string, result: ResultReport, owner: Pick<Call, "run" | "attempt">): Call {
  return { method: "POST", path: pathOf(id, "/result"), body: JSON.stringify(result), key: newKey(), ...owner };
}

/** A deployment has failed if its function returns false or an exit code other than 0, because it would otherwise count as live. */
export function returnedResult(approval: Approval, value: unknown): ResultReport {
  const failure = approval.deployment ? describeFailedValue(value) : undefined;
  return failure ? { outcome: "failed", message: `The function returned ${failure}.` } : { outcome: "succeeded" };
}

/** @param isOwn Whether the function itself has ended the process. */
export function exitResult(code: number, isOwn: boolean): ResultReport {
  if (isOwn && code === 0) return { outcome: "succeeded" };
  return { outcome: "failed", message: `The process exited with code ${code} before the function had returned.` };
}

export function thrownResult(error: unknown): ResultReport {
  return { outcome: "failed", message: `The function threw ${nameOf(error)}.` };
}

export function stoppedResult(signal: string): ResultReport {
  return { outcome: "failed", message: `The function was stopped by ${signal}.` };
}

export function notRunResult(error: unknown, signal: string | undefined): ResultReport {
  const message = `${notRun} ${describeStop(error, signal)}`;
  return { outcome: "failed", message: Array.from(message).slice(0, longestMessage).join("") };
}

export function isGeneratorFunction(value: unknown): boolean {
  return /^\[object (Async)?GeneratorFunction\]$/.test(Object.prototype.toString.call(value));
}

/** A generator does its work after the function has returned. */
export function isGenerator(value: unknown): boolean {
  return /^\[object (Async)?Generator\]$/.test(Object.prototype.toString.call(value));
}

function describeFailedValue(value: unknown): string | undefined {
  if (value === false) return "false";
  // The result of spawnSync has no status if a signal ended the process, or if it could not start.
  const isProcess = typeof value === "object" && value !== null && "pid" in value && "status" in value;
  if (isProcess && value.status === null) return "a process without an exit code";
  const code = isProcess ? value.status : value;
  return Number.isInteger(code) && code !== 0 ? `exit code ${code as number}` : undefined;
}

function describeStop(error: unknown, signal: string | undefined): string {
  if (signal) return `The program was stopped by ${signal}.`;
  if (!(error instanceof NotApproved)) return `The call was interrupted by ${nameOf(error)}.`;
  // This error names values, which can be secret.
  if (error instanceof ApprovalsError && error.code === "context-mismatch") return "The call differs from what was approved.";
  return error.message.replace(` ${notRun}`, "");
}

/** The message of an error can contain secrets. */
function nameOf(error: unknown): string {
  return error instanceof Error && /^\w{1,100}$/.test(error.name) ? error.name : "an error";
}
