// A method can act on the state of its object, such as a target environment. Approvers see only the arguments.
import type { CreateApproval } from "./contracts.js";

const note = "The state of the method's object is not checked.";

/** Whether a function is bound to an object, or its wrapper was called as a method of `receiver`. */
export function isMethod(run: { name: string }, receiver: unknown): boolean {
  if (run.name.startsWith("bound ")) return true;
  const isModule = Object.prototype.toString.call(receiver) === "[object Module]";
  return receiver !== undefined && receiver !== null && receiver !== globalThis && !isModule;
}

/** Tells approvers what they cannot see. The server never presents a request with this tag as a repeat of another request. */
export function withStateNote(request: CreateApproval): CreateApproval {
  const description = request.description ? `${request.description}\n\n${note}` : note;
  return { ...request, description, tags: { ...request.tags, "not-checked": "object" } };
}
