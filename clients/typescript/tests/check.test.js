import assert from "node:assert/strict";
import { test } from "node:test";
import { ApprovalsClient, ApprovalsError, Gate, gate, NotApproved, Receipt, Rejected } from "approvals-client";
import { Backoff } from "../dist/timing.js";
import { approver, expiry, serve } from "./service.js";

const approvers = ["group:ops"];

const request = async (fields) => (await gate.client.create({ title: "Deploy", approvers, ...fields })).id;

async function revoked(fields) {
  const id = await request(fields);
  await approver.approve(id);
  await approver.revoke(id, "Wrong build.");
  return id;
}

async function refusal(call) {
  const failure = await call.then(() => assert.fail("The call succeeded."), (thrown) => thrown);
  assert(failure instanceof NotApproved, failure);
  return failure;
}

async function idsOf(list) {
  const ids = [];
  for await (const { id } of list) ids.push(id);
  return ids;
}

test("Only an approved request passes the check", async () => {
  const id = await request();
  assert.equal((await refusal(gate.check(id))).code, "not-decided");
  await approver.approve(id);
  assert.equal((await gate.check(id)).effectiveStatus, "approved");
});

test("A rejection keeps its error type", async () => {
  const id = await request();
  await approver.reject(id, "Tests are red.");
  const failure = await refusal(gate.check(id));
  assert(failure instanceof Rejected);
  assert.equal(failure.reason, "Tests are red.");
});

test("A revocation is reported with its reason", async () => {
  const failure = await refusal(gate.check(await revoked()));
  assert(failure instanceof ApprovalsError);
  assert.equal(failure.code, "revoked");
  assert.equal(failure.approval.effectiveStatus, "revoked");
  assert.equal(failure.reason, 'The approval of "Deploy" was revoked by user:ann@example.com: Wrong build.');
});

test("An expiry is reported", async () => {
  const id = await request({ validForMs: 1 });
  await approver.approve(id);
  await expiry(id);
  assert.equal((await refusal(gate.check(id))).code, "expired");
});

test("No response, an empty response and an unknown status are refusals", async (t) => {
  for (const answer of [null, { status: 204 }, { json: { status: "approved", effectiveStatus: "suspended" } }]) {
    const url = await serve(t, () => answer);
    await refusal(new Gate({ url, maxAttempts: 1 }).check("4711"));
  }
});

test("A used approval starts nothing during a freeze", async (t) => {
  t.mock.method(Backoff.prototype, "next", () => 0);
  const json = { id: "4711", title: "Deploy", status: "approved", effectiveStatus: "approved", attempts: 0, deployment: null };
  const held = { json: { ...json, startHold: { kind: "freeze", reason: "Incident" } } };
  const responses = [held, held, { status: 408, json: { code: "frozen", detail: "Incident" } }];
  const own = new Gate({ url: await serve(t, () => responses.shift() ?? { json, headers: { "Approval-Status": "approved" } }) });
  assert.equal((await refusal(own.check("4711"))).code, "frozen");
  assert.equal((await own.ask("Deploy", { step: "retry" })).startHold, undefined);
});

test("The receipt of a revoked approval does not approve, even on a clock that runs behind", async (t) => {
  const id = await revoked();
  const receipt = await Receipt.verify(await gate.client.receipt(id), await gate.client.keySet());
  assert.equal(receipt.content.revoked.by, "user:ann@example.com");
  t.mock.method(Date, "now", () => 0);
  assert.equal(receipt.approves(id, {}), false);
});

test("History and statistics show revocations", async () => {
  const tags = { run: crypto.randomUUID() };
  await approver.approve(await request({ tags }));
  const id = await revoked({ tags });
  assert.deepEqual(await idsOf(gate.client.history({ effectiveStatus: "revoked", tag: `run:${tags.run}` })), [id]);
  const statistics = await new ApprovalsClient({ token: process.env.AUDITOR_TOKEN }).statistics();
  assert(statistics.revoked >= 1);
});

test("History and statistics filter automatic approvals", async () => {
  const tags = { run: crypto.randomUUID() };
  const id = await revoked({ tags });
  assert.deepEqual(await idsOf(gate.client.history({ automatic: false, tag: `run:${tags.run}` })), [id]);
  assert.deepEqual(await idsOf(gate.client.history({ automatic: true, tag: `run:${tags.run}` })), []);
  const auditor = new ApprovalsClient({ token: process.env.AUDITOR_TOKEN });
  const { total, perPolicy } = await auditor.statistics({ automatic: false, policy: "unknown" });
  assert.deepEqual([total, perPolicy], [0, []]);
});

test("History and statistics filter deployments", async () => {
  const tags = { run: crypto.randomUUID() };
  const id = await revoked({ tags });
  const tag = `run:${tags.run}`;
  assert.deepEqual(await idsOf(gate.client.history({ result: "none", tag })), [id]);
  assert.deepEqual(await idsOf(gate.client.history({ result: "failed", tag })), []);
  assert.deepEqual(await idsOf(gate.client.history({ service: "unknown", environment: "unknown", tag })), []);
  const auditor = new ApprovalsClient({ token: process.env.AUDITOR_TOKEN });
  const { total, perDeployment } = await auditor.statistics({ service: "unknown" });
  assert.deepEqual([total, perDeployment], [0, []]);
});

test("A context of 8 MB fails without a retry", async (t) => {
  t.mock.method(Backoff.prototype, "next", () => assert.fail("The request was retried."));
  const failure = await refusal(gate.ask("Deploy", { approvers, context: { plan: "x".repeat(8_000_000) } }));
  assert.equal(failure.code, "too-large");
});

test("A preview names the approvers and stores nothing", async () => {
  const tags = { run: crypto.randomUUID() };
  const { status, stages } = await gate.preview("Deploy", { approvers, tags });
  assert.equal(status, "pending");
  assert.deepEqual(stages[0].rules[0].from, approvers);
  assert.deepEqual(await idsOf(gate.client.pending({ tag: `run:${tags.run}` })), []);
});
