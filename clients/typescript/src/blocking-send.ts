// JavaScript cannot interrupt an asynchronous function, and the function would continue during an ordinary `fetch`. So the last report of a
// process is sent from another thread, while the main thread is blocked.
import { builtins } from "./builtins.js";
import type { PlainRequest } from "./exchange.js";

/** This is text, because a bundler would not copy a second file. `state` becomes 1 if the server accepts every request, or else 2. */
const sender = `
  import("node:worker_threads").then(async ({ workerData: { requests, state } }) => {
    const send = async ({ url, init }) => {
      while (true) {
        const status = await fetch(url, init).then((response) => response.status, () => 503);
        if (status < 500 && status !== 408 && status !== 429) return status === 200 || status === 409;
        await new Promise((resolve) => setTimeout(resolve, 1000));
      }
    };
    const accepted = await Promise.all(requests.map(send));
    Atomics.store(state, 0, accepted.every(Boolean) ? 1 : 2);
    Atomics.notify(state, 0);
  });`;

/** Whether blocking the main thread stops the program's work. A child process or a thread that it listens to would continue. */
export function canStopAllWork(): boolean {
  // Deno and Bun do not list their child processes.
  if (!builtins.Worker || process.versions.deno || process.versions.bun) return false;
  return !process.getActiveResourcesInfo().some((kind) => kind === "ProcessWrap" || kind === "MessagePort");
}

/** Sends requests without running any other code of this thread, and returns whether the server accepted them in time. */
export function sendBlocking(requests: PlainRequest[], limitMs: number): boolean {
  try {
    const state = new Int32Array(new SharedArrayBuffer(4));
    // The application's loaders and preloaded modules must not run again.
    const env = { ...process.env, NODE_OPTIONS: "" };
    new builtins.Worker!(sender, { eval: true, execArgv: [], env, workerData: { requests, state } }).unref();
    Atomics.wait(state, 0, 0, limitMs);
    return Atomics.load(state, 0) === 1;
  } catch {
    // The permission model of Node.js can forbid threads.
    return false;
  }
}
