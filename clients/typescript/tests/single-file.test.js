// The `start` call of samples/typescript/approvals.ts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Approvals } from "../obj/compiled/typescript/approvals.js";
import { freeze, newPolicy, waitsForFreeze, watchOutput } from "./freezes.js";
import { approver, serve } from "./service.js";

const approvals = new Approvals(process.env.APPROVALS_URL);

const request = async (fields = { approvers: ["group:ops"] }) => (await approvals.create({ title: "Deploy", ...fields })).id;

test("A start waits for the vote, and only its own run can repeat it", async () => {
  const id = await request();
  const [started] = await Promise.all([approvals.start(id, "run"), approver.approve(id)]);
  assert.ok(started.collectedAt);
  await approvals.start(id, "run");
  await assert.rejects(approvals.start(id), { code: "already-collected" });
});

test("A rejected request does not start, and its reason is reported", async () => {
  const id = await request();
  await approver.reject(id, "Tests are red.");
  await assert.rejects(approvals.start(id), { code: "not-approved", message: /Tests are red/ });
  assert.equal((await approvals.get(id)).collectedAt, null);
});

test("A revoked approval does not start", async () => {
  const id = await request();
  await approver.approve(id);
  await approver.revoke(id, "Wrong build.");
  await assert.rejects(approvals.start(id), { status: 410, message: /Wrong build/ });
});

test("A run that has started says why it waits during a freeze, and starts again after the lift", async (t) => {
  const output = watchOutput(t);
  const policy = await newPolicy();
  const id = await request({ policy });
  await approver.approve(id);
  await approvals.start(id, "run");
  const lift = await freeze(policy);
  const again = approvals.start(id, "run");
  await waitsForFreeze(again, output);
  await lift();
  await again;
  assert.equal(output.lines.length, 1);
});

test("A proxy's page, redirect or JSON fails the start", async (t) => {
  const page = { text: "<html>Sign in.</html>", headers: { "Content-Type": "text/html" } };
  for (const response of [page, { status: 302, headers: { Location: "/sign-in" } }, { json: { status: "approved" } }, { status: 204 }]) {
    const url = await serve(t, ({ path }) => (path === "/sign-in" ? page : response));
    await assert.rejects(new Approvals(url, "t").start("4711"), { code: "proxy-response" });
  }
});
