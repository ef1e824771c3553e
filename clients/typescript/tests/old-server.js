// TypeScriptPackageTests runs these tests against a server that is too old.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gate } from "approvals-client";

const request = { title: "Deploy", approvers: ["group:ops"] };
const tooOld = { code: "server-too-old", message: /^The server is older than version 0\.8\.0/ };
const isFinal = { ...tooOld, canRetry: false, approval: null };

async function post(path, token, body) {
  const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
  const url = `${process.env.APPROVALS_URL}/api/approvals${path}`;
  const answer = await globalThis.fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
  assert(answer.ok);
  return answer.json();
}

async function approvedId() {
  const { id } = await post("", process.env.APPROVALS_TOKEN, request);
  await post(`/${id}/approve`, process.env.APPROVER_TOKEN, {});
  return id;
}

test("A function does not run", async (t) => {
  for (const options of [{}, { step: 1 }, { concurrency: crypto.randomUUID() }]) {
    const action = t.mock.fn();
    await assert.rejects(gate.approved("Deploy", { approvers: request.approvers, ...options }, action)(), isFinal);
    assert.equal(action.mock.callCount(), 0);
  }
});

for (const guard of ["start", "check", "collect", "waitForDecision"]) {
  test(`An approved request does not pass ${guard}`, async () => {
    await assert.rejects(gate.client[guard](await approvedId()), isFinal);
  });
}

test("A list fails", async () => {
  await approvedId();
  await assert.rejects(gate.client.history()[Symbol.asyncIterator]().next(), isFinal);
});

test("A refusal with an approval fails", async () => {
  const key = crypto.randomUUID();
  for (const title of ["First", "Second"]) await assert.rejects(gate.client.create({ ...request, title }, key), isFinal);
});
