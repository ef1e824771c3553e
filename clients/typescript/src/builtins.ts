import type { AsyncLocalStorage } from "node:async_hooks";
import type { Worker } from "node:worker_threads";

/** The classes of Node.js that an action uses. They are absent in browsers, and until `loadBuiltins` has finished. */
export const builtins: { AsyncLocalStorage?: typeof AsyncLocalStorage; Worker?: typeof Worker } = {};

let loading: Promise<unknown> | undefined;

export function loadBuiltins(): Promise<unknown> {
  return (loading ??= Promise.all([load("node:async_hooks", "AsyncLocalStorage"), load("node:worker_threads", "Worker")]));
}

async function load(module: string, name: keyof typeof builtins): Promise<void> {
  if (typeof process !== "object") return;
  try {
    // A variable hides the module from bundlers.
    const loaded = (await import(/* webpackIgnore: true */ /* @vite-ignore */ module)) as typeof builtins;
    Object.assign(builtins, { [name]: loaded[name] });
  } catch {
    // Some runtimes have `process`, but not this module.
  }
}
