import type { ApprovalsClient } from "./client.js";
import type { Approval, ResultReport } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import { newKey } from "./exchange.js";
import { offer } from "./handover.js";
import { Backoff, pause } from "./timing.js";

/** Repeats a call for as long as a freeze refuses it, and prints the reason once. */
export async function afterFreeze<R>(call: () => Promise<R>, signal: AbortSignal | undefined): Promise<R> {
  const backoff = new Backoff();
  for (let attempt = 1; ; attempt++) {
    try {
      return await call();
    } catch (failure) {
      if (!(failure instanceof ApprovalsError) || failure.code !== "frozen") throw failure;
      if (attempt === 1) console.error(failure.message);
      await pause(backoff.next(failure.retryAfterMs), signal);
    }
  }
}

/** Collects an approved request, and returns it if it still holds afterward. */
export async function use(client: ApprovalsClient, id: string, signal: AbortSignal | undefined, collector?: string): Promise<Approval> {
  try {
    await client.collect(id, collector, signal);
  } catch (failure) {
    // The check reports a lapse. Servers before 0.1.0 cannot collect.
    if (!(failure instanceof ApprovalsError) || (failure.code !== "expired" && failure.status !== 404)) throw failure;
  }
  return client.check(id, signal);
}

/** Like `use`, but waits during a freeze, and this process can still call `collect` once. */
export async function useAndOffer(client: ApprovalsClient, id: string, signal: AbortSignal | undefined): Promise<Approval> {
  const collector = newKey();
  const approval = await afterFreeze(() => use(client, id, signal, collector), signal);
  offer(id, collector);
  return approval;
}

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
