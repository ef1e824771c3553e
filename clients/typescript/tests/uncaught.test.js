import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { gate, Rejected } from "approvals-client";
import { approver, Program } from "./service.js";

/** The lines that Node.js prints around every uncaught error. */
const fromNode = /^(node:internal|\s+(\S*triggerUncaughtException|\^)|Node\.js v)/;

const decisions = { rejected: (id) => approver.reject(id, "Not today."), cancelled: (id) => gate.client.cancel(id, "Not today.") };

for (const [outcome, decide] of Object.entries(decisions)) {
  test(`A program whose request is ${outcome} prints one line about it, and fails`, async (t) => {
    const program = new Program(t, "refund.js", "12");
    await decide((await program.asked(1))[0]);

    assert.equal(await program.ended, 1);
    const lines = program.output.split("\n").filter((line) => line && !line.startsWith("Waiting for") && !fromNode.test(line));
    assert.deepEqual(lines, [`[NotApproved: Refund 12 was ${outcome}: Not today.]`]);
  });

  test(`The error for a request that is ${outcome} keeps its type and properties`, async () => {
    const failure = await gate.ask("Deploy", { approvers: ["group:ops"], onAsked: ({ id }) => decide(id) }).catch((thrown) => thrown);

    assert.ok(failure instanceof Rejected);
    assert.deepEqual([failure.name, failure.reason, failure.approval.status], ["Rejected", "Not today.", outcome]);
  });
}

test("The error for a revoked approval is printed without the approval", async () => {
  const { id } = await gate.client.create({ title: "Deploy", approvers: ["group:ops"] });
  await approver.approve(id);
  await approver.revoke(id, "Wrong build.");

  const failure = await gate.start(id).catch((thrown) => thrown);

  assert.deepEqual([failure.approval.id, failure.problem.code], [id, "revoked"]);
  assert.doesNotMatch(inspect(failure), /contextHash/);
});
