import type { ApprovalsClient } from "./client.js";
import type { ResultReport } from "./contracts.js";
import { ApprovalsError } from "./errors.js";

/** Runs an approved action and reports how it ended. A failure to report changes nothing, because the action has run. */
export async function runAndReport<R>(client: ApprovalsClient, id: string, action: () => R): Promise<Awaited<R>> {
  try {
    const result = await action();
    if (!isGenerator(result)) await report(client, id, { outcome: "succeeded" });
    return result;
  } catch (error) {
    // The message of an error can contain secrets.
    const name = error instanceof Error && /^\w{1,100}$/.test(error.name) ? error.name : "an error";
    await report(client, id, { outcome: "failed", message: `The function threw ${name}.` });
    throw error;
  }
}

async function report(client: ApprovalsClient, id: string, result: ResultReport): Promise<void> {
  try {
    await client.reportResult(id, result);
  } catch (failure) {
    // A replayed step has its result. Servers before 0.3.0 store none.
    const isExpected = failure instanceof ApprovalsError && (failure.code === "already-reported" || failure.status === 404);
    if (!isExpected) console.error(`The result of approval ${id} could not be reported: ${String(failure)}`);
  }
}

/** A generator does its work after the function has returned. */
function isGenerator(value: unknown): boolean {
  return /^\[object (Async)?Generator\]$/.test(Object.prototype.toString.call(value));
}
