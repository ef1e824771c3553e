import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { gate } from "approvals-client";
import { approver, Program, serve } from "./service.js";

/** Returns how a waiting CI job exits after a signal, and the status of its request. */
async function stop(t, signal, options = {}, environment = {}) {
  const job = new Program(t, "signaled-job.js", JSON.stringify(options), { CI_JOB_ID: crypto.randomUUID(), ...environment });
  const [id] = await job.asked(1);
  job.process.kill(signal);
  return [(await job.ended) ?? job.process.signalCode, (await approver.get(id)).status];
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  test(`${signal} cancels the request of a CI job`, async (t) => assert.deepEqual(await stop(t, signal), [signal, "cancelled"]));
}

test("An application that handles the signal decides how to exit", async (t) => {
  assert.deepEqual(await stop(t, "SIGTERM", { handles: true }), [7, "cancelled"]);
});

const resumable = {
  "outside CI": [{}, { CI_JOB_ID: "" }],
  "with APPROVAL_KEY": [{}, { APPROVAL_KEY: "release" }],
  "with a named step": [{ step: crypto.randomUUID() }],
  "with cancelOnExit: false": [{ cancelOnExit: false }],
};
for (const [name, settings] of Object.entries(resumable)) {
  test(`The request stays pending ${name}`, async (t) => assert.deepEqual(await stop(t, "SIGTERM", ...settings), ["SIGTERM", "pending"]));
}

/** Sends a signal to a program whose approved function is running. */
async function interrupt(t, kind, signal = "SIGTERM") {
  const concurrency = crypto.randomUUID();
  const job = new Program(t, "signaled-action.js", kind, { GROUP: concurrency });
  const [id] = await job.asked(1);
  await approver.approve(id);
  await job.printed("running\n");
  job.process.kill(signal);
  const ending = async () => [(await job.ended) ?? job.process.signalCode, (await gate.client.get(id)).result?.outcome];
  return { job, id, concurrency, ending };
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  test(`${signal} stops a function, reports its failure and frees its group`, async (t) => {
    const { id, concurrency, ending } = await interrupt(t, "endless", signal);

    assert.deepEqual(await ending(), [signal, "failed"]);
    assert.equal((await gate.client.get(id)).result.message, `The function was stopped by ${signal}.`);
    const next = await gate.client.create({ title: "Deploy", approvers: ["group:ops"], concurrency });
    await approver.approve(next.id);
    await gate.start(next.id, { wait: false });
  });
}

test("A function makes no progress once its failure is being reported", async (t) => {
  const counter = join(mkdtempSync(join(tmpdir(), "approvals-")), "counter");
  t.after(() => rmSync(dirname(counter), { recursive: true }));
  const progress = [];
  const url = await serve(t, async ({ method, path, headers, body }) => {
    if (path.endsWith("/result")) {
      progress.push(statSync(counter).size);
      // The client pauses before its second attempt, so a function that still ran would count further.
      if (progress.length === 1) return { status: 503 };
    }
    const passed = Object.entries(headers).filter(([name]) => ["authorization", "content-type", "idempotency-key"].includes(name));
    const response = await globalThis.fetch(process.env.APPROVALS_URL + path, { method, headers: passed, body: body || null });
    const status = response.headers.get("Approval-Status") ?? "";
    return { status: response.status, headers: { "Approval-Status": status }, text: await response.text() };
  });
  const job = new Program(t, "signaled-action.js", "counting", { APPROVALS_URL: url, COUNTER: counter });
  await approver.approve((await job.asked(1))[0]);
  await job.printed("running\n");

  job.process.kill("SIGTERM");

  await job.ended;
  assert.deepEqual(progress, Array(2).fill(statSync(counter).size));
});

test("An application's handler keeps a function running, which then reports its own result", async (t) => {
  const { job, id, ending } = await interrupt(t, "handled");
  await job.printed("handled\n");
  assert.equal((await gate.client.get(id)).result, null);
  job.process.stdin.end();
  assert.deepEqual(await ending(), [0, "succeeded"]);
});

const endings = {
  "An application's handler that aborts the function": ["aborted", [1, "failed"]],
  "An application's handler that exits": ["exits", [7, "failed"]],
  "An application's handler that raises the signal again": ["raises", ["SIGTERM", "failed"]],
  "A handler that ends the process only if it is the last one": ["last", ["SIGTERM", undefined]],
};
for (const [name, [kind, expected]] of Object.entries(endings)) {
  test(`${name} keeps working`, async (t) => assert.deepEqual(await (await interrupt(t, kind)).ending(), expected));
}

for (const kind of ["child process", "custom fetch", "synchronous"]) {
  test(`A function that cannot be stopped reports its own result before the process exits: ${kind}`, async (t) => {
    const { job, id, ending } = await interrupt(t, kind);
    assert.equal((await gate.client.get(id)).result, null);
    job.process.stdin.end();
    assert.deepEqual(await ending(), ["SIGTERM", "succeeded"]);
    assert.doesNotMatch(job.output, /continued/);
  });
}

test("The process exits without a result if a child process outlasts the time limit", async (t) => {
  const { job, id } = await interrupt(t, "child process");
  const [, signal] = await once(job.process, "exit");
  job.process.stdin.end();
  await job.ended;
  assert.deepEqual([signal, (await gate.client.get(id)).result], ["SIGTERM", null]);
  assert.ok(job.output.includes(`SIGTERM ended the process before approval ${id} had a result.`), job.output);
});
