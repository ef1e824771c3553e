import assert from "node:assert/strict";
import { test } from "node:test";
import { gate } from "approvals-client";
import { approver } from "./service.js";

async function deployment(concurrency) {
  const { id } = await gate.client.create({ title: "Deploy", approvers: ["group:ops"], concurrency });
  await approver.approve(id);
  return id;
}

test("A newer run says what it waits for, and starts after the promised result", async (t) => {
  const group = crypto.randomUUID();
  const first = await deployment(group);
  await gate.client.start(first, { reportsResult: true });
  const second = await deployment(group);
  const reported = new Promise((resolve) => t.mock.method(console, "error", resolve));

  const starting = gate.start(second);

  assert.match(await Promise.race([reported, starting.then(() => "It did not wait.")]), new RegExp(first));
  await gate.client.reportResult(first, { outcome: "succeeded" });
  assert.ok((await starting).collectedAt);
});

test("An older request does not start after a newer one", async () => {
  const group = crypto.randomUUID();
  const older = await deployment(group);
  const newer = await deployment(group);
  await gate.start(newer);

  await assert.rejects(gate.start(older), { code: "superseded" });
  await assert.rejects(gate.check(older), { code: "superseded", message: new RegExp(newer) });
});
