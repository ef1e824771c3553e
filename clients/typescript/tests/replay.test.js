// Gates that do not use up their approval.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gate } from "approvals-client";
import { approver } from "./service.js";

const approves = { approvers: ["group:ops"], onAsked: ({ id }) => approver.approve(id) };

for (const concurrency of [undefined, crypto.randomUUID()]) {
  test(`A named step ${concurrency ? "with" : "without"} concurrency is replayed, and can then be collected once`, async () => {
    const options = { ...approves, concurrency, idempotencyKey: crypto.randomUUID() };

    const { id } = await gate.ask("Deploy", options);

    assert.equal((await gate.ask("Deploy", options)).id, id);
    assert.equal((await gate.client.get(id)).collectedAt, null);
    await gate.client.collect(id);
    await assert.rejects(gate.client.collect(id), { code: "already-collected" });
    assert.equal((await gate.ask("Deploy", options)).id, id);
  });

  test(`A named function ${concurrency ? "with" : "without"} concurrency runs again after it has thrown`, async () => {
    const options = { ...approves, concurrency, idempotencyKey: crypto.randomUUID() };

    await assert.rejects(gate.approved("Deploy", options, () => Promise.reject(new RangeError()))(), RangeError);

    assert.equal(await gate.approved("Deploy", options, () => "done")(), "done");
  });
}
