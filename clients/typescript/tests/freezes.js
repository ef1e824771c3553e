// An operator's calls. Each freeze covers only its own policy, because test files share the server and run concurrently.
import assert from "node:assert/strict";
import { Backoff } from "../dist/timing.js";

export async function operate(method, path, body) {
  const headers = { Authorization: `Bearer ${process.env.OPERATOR_TOKEN}`, "Content-Type": "application/json" };
  const answer = await globalThis.fetch(`${process.env.APPROVALS_URL}/api/${path}`, { method, headers, body: JSON.stringify(body) });
  const text = await answer.text();
  assert(answer.ok, text);
  return text && JSON.parse(text);
}

export async function newPolicy() {
  const name = `frozen-${crypto.randomUUID()}`;
  await operate("PUT", `policies/${name}`, { approvers: ["group:ops"] });
  return name;
}

/** Starts a freeze, and returns the function that lifts it. */
export async function freeze(policy) {
  const { id } = await operate("POST", "freezes", { reason: "Incident 77", policies: [policy] });
  return () => operate("DELETE", `freezes/${id}`);
}

/** Shortens the package's pauses, and records standard error. `reported` resolves when a line names the freeze. */
export function watchOutput(t) {
  t.mock.method(Backoff.prototype, "next", () => 10);
  const lines = [];
  const reported = new Promise((resolve) => {
    t.mock.method(console, "error", (line) => {
      lines.push(line);
      if (line.includes("Incident 77")) resolve();
    });
  });
  return { lines, reported };
}

/** Resolves when the client reports the freeze. Fails if the call ends first. */
export async function waitsForFreeze(call, { reported }) {
  const hasEnded = await Promise.race([reported.then(() => false), call.then(() => true)]);
  assert(!hasEnded, "The call returned during the freeze.");
}
