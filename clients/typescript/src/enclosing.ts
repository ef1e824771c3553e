// A request that is created inside an approved action names that action. If the action holds the request's concurrency group, the server
// leaves the request out of the group, because it would otherwise wait for its own parent.
import type { AsyncLocalStorage } from "node:async_hooks";
import { builtins } from "./builtins.js";
import type { Approval } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import { groupFields, hasGroup } from "./groups.js";
import { environment } from "./step.js";

const mostIds = 32;

/** The approvals whose functions enclose the running code, outermost first. */
let calls: AsyncLocalStorage<Approval[]> | undefined;

const parentIds = "APPROVALS_PARENT_IDS";
const inheritedValue = environment(parentIds);

/** The actions of parent processes that held a concurrency group when this process began. */
const inheritedIds = (inheritedValue ?? "").split(",").map((id) => id.trim()).filter(Boolean);

/** The actions of this process that hold a concurrency group. */
const running: string[] = [];

/** Runs an action, and names it to nested calls and to child processes. */
export async function enclose<R>(approval: Approval, action: () => R): Promise<Awaited<R>> {
  if (!builtins.AsyncLocalStorage) return await action();
  calls ??= new builtins.AsyncLocalStorage();
  const enclosing = [...(calls.getStore() ?? []), approval];
  if (!hasGroup(approval)) return await calls.run(enclosing, action);
  running.push(approval.id);
  publishRunning();
  try {
    return await calls.run(enclosing, action);
  } finally {
    running.splice(running.indexOf(approval.id), 1);
    publishRunning();
  }
}

/** Whether the running code belongs to the function of this approval. */
export function isInside(id: string): boolean {
  return calls?.getStore()?.some((approval) => approval.id === id) ?? false;
}

export function hasParentActions(): boolean {
  return inheritedIds.length > 0;
}

/** The error for a request that would wait for a parent process forever. */
export function parentRefusal(approval: Approval | null): ApprovalsError | undefined {
  const id = approval?.running;
  if (!id || !inheritedIds.includes(id)) return undefined;
  const remedy = `Leave out ${groupFields(approval)}, or set APPROVALS_ID=${id} if this is part of that action.`;
  const message = `The request would wait for request ${id}, whose action runs in a parent process. ${remedy}`;
  return new ApprovalsError(message, 409, { code: "waits-for-parent", approval });
}

function publishRunning(): void {
  const value = running.length > 0 ? [...inheritedIds, ...running].join(",") : inheritedValue;
  try {
    if (value === undefined) delete process.env[parentIds];
    else process.env[parentIds] = value;
  } catch {
    // Deno without --allow-env throws.
  }
}

/** The approvals of the enclosing processes and calls, outermost first. */
export function enclosingIds(): string[] {
  const inherited = ["APPROVALS_ENCLOSING_IDS", "APPROVALS_ID"].flatMap((name) => environment(name)?.split(",") ?? []);
  // Other characters could be invalid in a header.
  const ids = inherited.map((id) => id.trim()).filter((id) => /^[\w-]+$/.test(id));
  const own = (calls?.getStore() ?? []).filter(hasGroup).map((approval) => approval.id);
  return [...ids, ...own].slice(0, mostIds);
}
