// One approval runs a function once.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { Annotation, interrupt, MemorySaver, START, StateGraph } from "@langchain/langgraph";
import { gate } from "approvals-client";
import { runApproved } from "approvals-client/langgraph";
import { approver, Program } from "./service.js";

const approvers = ["group:ops"];

for (const variable of ["BUILD_TAG", "CI_JOB_ID", "APPROVALS_JOB_KEY"]) {
  test(`With ${variable}, each later start asks again`, async (t) => {
    const environment = { [variable]: randomUUID() };
    const first = new Program(t, "refund.js", "12", environment);
    const [used] = await first.asked(1);
    await approver.approve(used);
    assert.equal(await first.ended, 0, first.output);
    const { collectedAt, result } = await gate.client.get(used);
    assert.ok(collectedAt);
    assert.equal(result.outcome, "succeeded");

    const [next] = await new Program(t, "refund.js", "12", environment).asked(1);
    assert.notEqual(next, used);
  });
}

test("A restarted job of a workflow resumes its pending request", async (t) => {
  const environment = { APPROVALS_JOB_KEY: randomUUID() };
  const first = new Program(t, "refund.js", "12", environment);
  const pending = await first.asked(1);
  await first.kill();

  assert.deepEqual(await new Program(t, "refund.js", "12", environment).asked(1), pending);
});

test("A restart after a timeout asks again, outside a concurrency group", async (t) => {
  const environment = { CI_JOB_ID: randomUUID() };
  const run = async (concurrency = "") => {
    const program = new Program(t, "timeout.js", concurrency, environment);
    assert.equal(await program.ended, 0, program.output);
    return /Timed out: (\S+)/.exec(program.output)[1];
  };

  assert.notEqual(await run(), await run());
  assert.equal(await run("timeout"), await run("timeout"));
});

for (const method of ["collect", "start"]) {
  for (const [keys, results] of [[",", "collected,already-collected"], ["a,a,b", "collected,collected,already-collected"]]) {
    test(`In CI, only the process that asked can ${method} after the gate, and only once: ${keys}`, async (t) => {
      const program = new Program(t, "collect.js", keys, { CI_JOB_ID: randomUUID(), METHOD: method });
      const [id] = await program.asked(1);
      await approver.approve(id);
      assert.equal(await program.ended, 0, program.output);
      assert.ok(program.output.includes(`Results: ${results}.`), program.output);
      await assert.rejects(gate.client.collect(id, "a"), { code: "already-collected" });
    });
  }
}

test("The user who started a CI run is the initiator, also after a restart by another user", async (t) => {
  const environment = { APPROVAL_KEY: randomUUID(), GITLAB_CI: "true", GITLAB_USER_LOGIN: "starter" };
  const first = new Program(t, "refund.js", "12", environment);
  const [id] = await first.asked(1);
  assert.equal((await gate.client.get(id)).initiator, "user:starter");
  const again = new Program(t, "refund.js", "12", { ...environment, GITLAB_USER_LOGIN: "other" });
  assert.deepEqual(await again.asked(1), [id]);
});

test("A step that the user named is replayed", async (t) => {
  const environment = { APPROVAL_KEY: randomUUID() };
  const first = new Program(t, "refund.js", "12", environment);
  await approver.approve((await first.asked(1))[0]);
  await first.ended;
  const again = new Program(t, "refund.js", "12", environment);
  assert.equal(await again.ended, 0, again.output);
});

test("A function does not run with another value than the approved input, and its failure is reported", async () => {
  let id;
  const onAsked = (asked) => void approver.approve((id = asked.id), { inputs: { amount: 200 } });
  const options = { approvers, inputs: [{ name: "amount", type: "number" }], onAsked };
  const refund = gate.approved("Refund {amount}", options, () => "paid");
  assert.equal(await refund({ amount: 200 }), "paid");
  await assert.rejects(refund({ amount: 5000 }), { code: "context-mismatch", message: /chose 200 for amount/ });
  assert.equal((await gate.client.get(id)).result.outcome, "failed");
});

for (const questions of [["Refund?", "Notify?"], ["Refund?", "Refund?"]]) {
  test(`A node with two interrupts asks each question once: ${questions}`, async () => {
    const asked = [];
    const onAsked = ({ id, title }) => {
      asked.push(title);
      void approver.approve(id);
    };
    const node = () => ({ ids: questions.map((question) => interrupt(question).id) });
    const graph = new StateGraph(Annotation.Root({ ids: Annotation() })).addNode("node", node).addEdge(START, "node");
    const config = { configurable: { thread_id: randomUUID() } };
    const { ids } = await runApproved(graph.compile({ checkpointer: new MemorySaver() }), {}, config, { approvers, onAsked });
    assert.deepEqual(asked, questions);
    assert.equal(new Set(ids).size, 2);
  });
}
