import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { gate } from "approvals-client";
import { approver } from "./service.js";

test("An allowance approves matching requests until it is revoked", async () => {
  // TypeScriptPackageTests creates this policy.
  const request = { title: "Read a file", policy: "client-allowance", context: { path: randomUUID() } };
  const { id } = await gate.client.create(request);
  await approver.approve(id, { allowance: { uses: 2, forMs: 600_000 } });
  assert.equal((await gate.client.create(request)).decision.allowance, id);

  const { uses, used, sameAs } = (await approver.allowances()).find(({ approvalId }) => approvalId === id);
  assert.deepEqual({ uses, used, sameAs }, { uses: 2, used: 1, sameAs: ["/path"] });

  await approver.endAllowance(id);
  assert.equal((await gate.client.create(request)).status, "pending");
});
