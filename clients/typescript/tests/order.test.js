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

test("A wrapped function holds its group until it returns", async () => {
  const concurrency = crypto.randomUUID();
  const options = { approvers: ["group:ops"], concurrency, onAsked: ({ id }) => approver.approve(id) };
  const deploy = gate.approved("Deploy", options, async () => {
    const newer = await deployment(concurrency);
    await assert.rejects(gate.start(newer, { wait: false }), { code: "in-progress" });
    return newer;
  });

  assert.ok((await gate.start(await deploy(), { wait: false })).collectedAt);
});

for (const idempotencyKey of [undefined, crypto.randomUUID()]) {
  test(`A gate ${idempotencyKey ? "with" : "without"} a key stops the older requests of its group`, async () => {
    const concurrency = crypto.randomUUID();
    const older = await deployment(concurrency);
    const options = { approvers: ["group:ops"], concurrency, idempotencyKey, onAsked: ({ id }) => approver.approve(id) };

    const newer = await gate.ask("Deploy", options);

    await assert.rejects(gate.check(older), { code: "superseded" });
    await gate.client.collect(newer.id);
    assert.equal((await gate.ask("Deploy", options)).id === newer.id, idempotencyKey !== undefined);
  });
}
