import { type ApprovalsClient, startLoop, transport } from "./client.js";
import type { Approval, ResultReport } from "./contracts.js";
import { enclose } from "./enclosing.js";
import { ApprovalsError } from "./errors.js";
import { type Call, newKey } from "./exchange.js";
import { isExiting, reportedAtExit } from "./exit.js";
import { pathOf } from "./paths.js";

/** Other runs of a concurrency group wait for a result, so its report outlasts a restart of the server. */
const patienceInGroupMs = 300_000;

/** Runs an approved action and reports how it ended. A failure to report changes nothing, because the action has run. */
export function runAndReport<R>(client: ApprovalsClient, approval: Approval, action: () => R): Promise<Awaited<R>> {
  let isRunning = true;
  const failureReport = (signal: string) => {
    if (!isRunning) return undefined;
    return client[transport].forOtherThread(callOf(approval, { outcome: "failed", message: `The function was stopped by ${signal}.` }));
  };
  const run = async (): Promise<Awaited<R>> => {
    try {
      if (isExiting()) throw new DOMException("The process is exiting.", "AbortError");
      return await enclose(approval, action);
    } finally {
      isRunning = false;
    }
  };
  const prepare = () => client[transport].token();
  return reportedAtExit({ id: approval.id, prepare, failureReport }, () => reportOutcome(client, approval, run()));
}

async function reportOutcome<R>(client: ApprovalsClient, approval: Approval, running: Promise<R>): Promise<R> {
  try {
    const result = await running;
    if (!isGenerator(result)) await report(client, approval, { outcome: "succeeded" });
    else if (approval.concurrency) console.error(`The function returned a generator. When it ends, call reportResult for ${approval.id}.`);
    return result;
  } catch (error) {
    // The message of an error can contain secrets.
    const name = error instanceof Error && /^\w{1,100}$/.test(error.name) ? error.name : "an error";
    await report(client, approval, { outcome: "failed", message: `The function threw ${name}.` });
    throw error;
  }
}

function callOf({ id, attempts }: Approval, result: ResultReport): Call {
  return { method: "POST", path: pathOf(id, "/result"), body: JSON.stringify(result), key: newKey(), attempt: attempts };
}

async function report(client: ApprovalsClient, approval: Approval, result: ResultReport): Promise<void> {
  const { id, concurrency } = approval;
  const call = callOf(approval, result);
  const send = () => client[transport].repeat(call);
  try {
    await (concurrency ? client[startLoop].repeat(send, AbortSignal.timeout(patienceInGroupMs)) : send());
  } catch (failure) {
    // A later replay of the step may have taken over.
    const isExpected = failure instanceof ApprovalsError && failure.code === "already-reported";
    if (!isExpected) console.error(`The result of approval ${id} could not be reported: ${String(failure)}`);
  }
}

export function isGeneratorFunction(value: unknown): boolean {
  return /^\[object (Async)?GeneratorFunction\]$/.test(Object.prototype.toString.call(value));
}

/** A generator does its work after the function has returned. */
function isGenerator(value: unknown): boolean {
  return /^\[object (Async)?Generator\]$/.test(Object.prototype.toString.call(value));
}
