import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { gate } from "approvals-client";
import { approver } from "./service.js";

test("A revoked approval is not requested again", async () => {
  const [request, idempotencyKey] = [{ title: "Deploy", approvers: ["group:ops"] }, randomUUID()];
  const { id } = await gate.client.create(request, idempotencyKey);
  await approver.approve(id);
  assert.equal((await approver.revoke(id, "Wrong build.")).revoked.reason, "Wrong build.");
  await assert.rejects(gate.client.create(request, idempotencyKey), { code: "revoked" });
});

test("A rule rejects a request with its reason", async () => {
  const { status, decision } = await gate.client.create({ title: "Deploy", autoReject: [{ when: { path: "", op: "exists" }, reason: "Never." }] });
  assert.deepEqual([status, decision.cause, decision.reason], ["rejected", "auto", "Never."]);
});
