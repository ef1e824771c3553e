import assert from "node:assert/strict";
import { test } from "node:test";
import { ApprovalsClient, gate, Rejected } from "approvals-client";
import { frameworks } from "./frameworks.js";
import { approver } from "./service.js";

const approvers = ["group:ops"];

test("A request for changes reaches the caller with its values", async () => {
  const suggestion = { "/amount": 200 };
  const onAsked = ({ id }) => void approver.reject(id, "Too much.", { suggestion });
  const failure = await gate.ask("Refund", { approvers, context: { amount: 500 }, onAsked }).catch((thrown) => thrown);
  assert(failure instanceof Rejected);
  assert.deepEqual([failure.reasonCode, failure.suggestion], ["changes-requested", suggestion]);
  assert.match(failure.message, /^Changes requested: Refund: Too much\..*200/);
});

test("A model reads the feedback and the exact values", async () => {
  const value = "x".repeat(1_000);
  const onAsked = ({ id, context }) => {
    const pointer = `/toolCall/arguments/${Object.keys(context.toolCall.arguments)[0]}`;
    void approver.reject(id, "Use this.", { suggestion: { [pointer]: value } });
  };
  for (const run of Object.values(frameworks)) {
    const report = await run(["first"], () => assert.fail("The call ran."), { approvers, onAsked });
    assert.match(report, /A corrected call is a new request/);
    assert(report.includes(`"${value}"} Approver's reason: Use this.`), report);
  }
});

for (const maxLongPolls of [4, 0]) {
  test(`A wait with ${maxLongPolls} long polls prints each comment of others once, as text`, async (t) => {
    const client = new ApprovalsClient({ maxLongPolls });
    const { id } = await client.create({ title: "Deploy", approvers });
    const lines = [];
    const printed = new Promise((resolve) => t.mock.method(console, "error", (line) => resolve(lines.push(line))));
    const decision = client.waitForDecision(id, t.signal);
    await client.comment(id, "My own note.");
    await approver.comment(id, "Why?\n::error::\u202e ##vso[task.x]");
    await printed;
    await approver.approve(id);
    await decision;
    assert.deepEqual(lines, ["Comment from user:ann@example.com: Why?[U+000A]::error::[U+202E] ## vso[task.x]"]);
  });
}
