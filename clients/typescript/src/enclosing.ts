// A request that is created inside an approved action names that action. If the action holds the request's concurrency group, the server
// leaves the request out of the group, because it would otherwise wait for its own parent.
import type { AsyncLocalStorage } from "node:async_hooks";
import { builtins } from "./builtins.js";
import type { Approval } from "./contracts.js";
import { environment } from "./step.js";

const mostIds = 32;

let calls: AsyncLocalStorage<string[]> | undefined;

/** Runs an action, so that `enclosingIds` includes its approval in everything that the action calls. */
export function enclose<R>({ id, concurrency }: Approval, action: () => R): R {
  if (!concurrency || !builtins.AsyncLocalStorage) return action();
  calls ??= new builtins.AsyncLocalStorage();
  return calls.run([...(calls.getStore() ?? []), id], action);
}

/** The approvals of the enclosing processes and calls, outermost first. */
export function enclosingIds(): string[] {
  const inherited = ["APPROVALS_ENCLOSING_IDS", "APPROVALS_ID"].flatMap((name) => environment(name)?.split(",") ?? []);
  // Other characters could be invalid in a header.
  const ids = inherited.map((id) => id.trim()).filter((id) => /^[\w-]+$/.test(id));
  return [...ids, ...(calls?.getStore() ?? [])].slice(0, mostIds);
}
