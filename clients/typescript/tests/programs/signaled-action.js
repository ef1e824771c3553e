// Runs an approved function that prints "running", and then waits for a signal or the end of standard input: signaled-action.js KIND.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { Gate } from "approvals-client";

const kind = process.argv[2];
const stop = new AbortController();
const reader = [process.execPath, ["-e", "console.log('running'); process.stdin.resume()"], { stdio: "inherit" }];

async function readInput() {
  console.log("running");
  await once(process.stdin.resume(), "end", { signal: stop.signal });
}

async function count() {
  console.log("running");
  while (true) {
    appendFileSync(process.env.COUNTER, ".");
    await setImmediate();
  }
}

/** Behaves like the package signal-exit. */
function exitIfLast() {
  if (process.listenerCount("SIGTERM") > 1) return;
  process.off("SIGTERM", exitIfLast);
  process.kill(process.pid, "SIGTERM");
}

const handlers = {
  handled: () => console.log("handled"),
  aborted: () => stop.abort(),
  exits: () => process.exit(7),
  raises: () => setImmediate().then(() => process.kill(process.pid, "SIGTERM")),
};
if (handlers[kind]) process.once("SIGTERM", handlers[kind]);
if (kind === "last") process.on("SIGTERM", exitIfLast);

const actions = { counting: count, "child process": () => once(spawn(...reader), "exit"), synchronous: () => spawnSync(...reader) };
const gate = new Gate(kind === "custom fetch" ? { fetch: globalThis.fetch } : {});
await gate.approved("Deploy", { approvers: ["group:ops"], concurrency: process.env.GROUP }, actions[kind] ?? readInput)();
console.log("continued");
