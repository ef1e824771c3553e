import { canStopAllWork, sendBlocking } from "./blocking-send.js";
import type { ResultReport } from "./contracts.js";
import { isInside } from "./enclosing.js";
import type { PlainRequest } from "./exchange.js";
import { log } from "./log.js";
import { exitResult, stoppedResult } from "./results.js";
import { pause } from "./timing.js";

const numbers = { SIGHUP: 1, SIGINT: 2, SIGTERM: 15 };

type Signal = keyof typeof numbers;

/** Neither an unavailable server nor an action may keep the process alive. */
const longestExitMs = 10_000;

const pollMs = 50;

/** Read early, so that the fake timers of an application's tests do not stop a gate. Browsers lack it. */
const afterEvents = globalThis.setImmediate as typeof setImmediate | undefined;

interface Wait {
  withdraw: () => Promise<void>;
  /** Whether the process exits even if the application handles the signal. */
  forcesExit: boolean;
}

/** An approved action whose result has not been reported yet. */
interface Action {
  id: string;
  /** Renews the token of `lastReport`. */
  prepare: () => Promise<unknown>;
  /** Undefined if the action has ended, or if another thread cannot send its report. */
  lastReport: (result: ResultReport) => PlainRequest | undefined;
}

const waits = new Set<Wait>();
const starts = new Set<() => Promise<void>>();
const actions = new Set<Action>();

let isEnding = false;
let received: Signal | undefined;

/** Withdraws a request if the process receives a signal to exit while `run` waits. */
export function withdrawnAtExit<T>(wait: Wait, run: () => Promise<T>): Promise<T> {
  return watch(waits, wait, run);
}

/** Reports a result if the process ends before `run` has run the action and reported its own. */
export function reportedAtExit<T>(action: Action, run: () => Promise<T>): Promise<T> {
  return watch(actions, action, run);
}

/**
 * Calls `abandon` if a signal ends the process while a start may have succeeded, but its action has not begun.
 *
 * @returns The function that ends this.
 */
export function abandonedAtExit(abandon: () => Promise<void>): () => Promise<void> {
  return enter(starts, abandon);
}

/** The signal because of which the process is about to exit. */
export function exitSignal(): string | undefined {
  return isEnding ? received : undefined;
}

/** The code with which the process will exit. Browsers have none. */
export function processExitCode(): number {
  return typeof process === "object" ? Number(process.exitCode ?? 0) : 0;
}

/** No start and no action may begin while the process exits. */
export function refuseIfExiting(): void {
  if (isEnding) throw new DOMException("The process is exiting.", "AbortError");
}

async function watch<W, T>(open: Set<W>, work: W, run: () => Promise<T>): Promise<T> {
  const leave = enter(open, work);
  try {
    return await run();
  } finally {
    await leave();
  }
}

function enter<W>(open: Set<W>, work: W): () => Promise<void> {
  // Browsers have no signals.
  if (typeof process !== "object" || typeof process.prependListener !== "function") return () => Promise.resolve();
  if (isIdle()) {
    for (const name in numbers) listen(name as Signal);
    process.on("exit", reportStopped);
  }
  open.add(work);
  return async () => {
    // Node.js handles a signal after the network events of the same turn. Without the listeners, the signal would be lost.
    if (afterEvents) await new Promise((resolve) => afterEvents(resolve));
    open.delete(work);
    // The program must not continue after a decision or a result that arrives now.
    if (isEnding) await new Promise(() => undefined);
    if (isIdle()) forget();
  };
}

function isIdle(): boolean {
  return waits.size === 0 && starts.size === 0 && actions.size === 0;
}

/** The listener goes first, so that it also counts the application's one-time listeners. */
function listen(name: Signal): void {
  process.off(name, end);
  (process as NodeJS.EventEmitter).prependListener(name, end);
}

function forget(): void {
  for (const name in numbers) process.off(name, end);
  process.off("exit", reportStopped);
  received = undefined;
}

function end(name: Signal): void {
  if (isEnding) return;
  received = name;
  const forcesExit = [...waits].some((wait) => wait.forcesExit);
  isEnding = forcesExit || process.listenerCount(name) === 1;
  const prepared = Promise.allSettled([
    ...[...waits].map((wait) => wait.withdraw()),
    // If the application handles the signal, the gates continue.
    ...(isEnding ? [...starts].map((abandon) => abandon()) : []),
    ...[...actions].map((action) => action.prepare()),
  ]);
  if (!isEnding) return leaveToApplication(name);
  // A second Ctrl-C does not wait for the server. Programs such as timeout always send other signals twice.
  process.off("SIGINT", end);
  void Promise.race([prepared.then(() => untilStoppable(name)), pause(longestExitMs)]).then(() => {
    reportStopped();
    forget();
    try {
      // A shell continues its script after Ctrl-C unless the signal terminated the process.
      if (!forcesExit && process.platform !== "win32") process.kill(process.pid, name);
    } finally {
      // Deno refuses to send a signal without --allow-run.
      process.exit(128 + numbers[name]);
    }
  });
}

/** The actions continue, and report their own results, unless the application's handler exits first. */
function leaveToApplication(name: Signal): void {
  if (waits.size > 0) return;
  // Libraries such as signal-exit end the process only if they find no other listener.
  process.off(name, end);
  process.nextTick(() => {
    if (!isIdle()) listen(name);
  });
}

/** Waits until each action has either reported its own result, or can be stopped. */
async function untilStoppable(name: Signal): Promise<void> {
  const canStop = (action: Action) => action.lastReport(stoppedResult(name)) && canStopAllWork();
  while (![...actions].every(canStop)) await pause(pollMs);
}

/** The caller must end the process without returning to the event loop, because the actions would continue there. */
function reportStopped(exitCode = 0): void {
  const resultOf = (action: Action) => (received ? stoppedResult(received) : exitResult(exitCode, isInside(action.id)));
  const stopped = canStopAllWork() ? [...actions] : [];
  const reports = new Map(stopped.map((action) => [action, action.lastReport(resultOf(action))]));
  const requests = [...reports.values()].filter((request) => request !== undefined);
  const isSent = requests.length > 0 && sendBlocking(requests, longestExitMs);
  for (const action of actions) {
    const ending = received ? `${received} ended the process` : "The process exited";
    if (!isSent || !reports.get(action)) log(`${ending} before approval ${action.id} had a result.`);
  }
}
