import assert from "node:assert/strict";
import { AsyncResource } from "node:async_hooks";
import { test } from "node:test";
import { Gate, gate } from "approvals-client";
import { approver, Program } from "./service.js";

/** Makes a call as another run would, outside any enclosing action. */
const elsewhere = AsyncResource.bind((call) => call());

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
    const newer = await elsewhere(() => deployment(concurrency));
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

const approves = { approvers: ["group:ops"], onAsked: ({ id }) => approver.approve(id) };

/** Resolves when the client prints a line that names this request. */
const waitFor = (t, id) => new Promise((resolve) => t.mock.method(console, "error", (line) => line.includes(id) && resolve("waits")));

for (const method of ["approved", "ask"]) {
  test(`A named step that calls ${method} for v1, v2 and v1 again stops, and names v2`, async (t) => {
    const environment = { METHOD: method, GROUP: crypto.randomUUID() };
    const run = (version) => new Program(t, "named-step.js", version, environment);
    const ids = [];
    for (const version of ["v1", "v2"]) {
      const program = run(version);
      ids.push(...(await program.asked(1)));
      await approver.approve(ids.at(-1));
      assert.equal(await program.ended, 0, program.output);
      assert.equal(await run(version).ended, 0, "The newest step could not be replayed.");
    }

    const again = run("v1");

    assert.equal(await again.ended, 1, again.output);
    assert.doesNotMatch(again.output, /^deploying/m);
    assert.ok(again.output.includes(ids[1]), again.output);
    assert.equal(again.output.match(/several named steps/g)?.length, 1, again.output);
  });
}

test("A replay that a later one has replaced neither reports nor frees the group", async () => {
  const concurrency = crypto.randomUUID();
  let id;
  const options = { ...approves, concurrency, idempotencyKey: concurrency, onAsked: (asked) => approver.approve((id = asked.id)) };
  let finish;
  let retry;
  await gate.approved("Deploy", options, () => new Promise((started) => {
    const action = () => new Promise((resolve) => started((finish = resolve)));
    retry = elsewhere(() => gate.approved("Deploy", options, action)());
  }).then(() => undefined))();

  const newer = await deployment(concurrency);
  await assert.rejects(gate.start(newer, { wait: false }), { code: "in-progress" });
  finish();
  await retry;
  assert.equal((await gate.client.get(id)).attempts, 2);
  await gate.start(newer, { wait: false });
});

test("A named step holds its group, and each attempt is recorded", async () => {
  const concurrency = crypto.randomUUID();
  let id;
  const options = { ...approves, concurrency, idempotencyKey: concurrency, onAsked: (asked) => approver.approve((id = asked.id)) };
  const attempt = (action) => gate.approved("Deploy", options, action)();
  await assert.rejects(attempt(() => Promise.reject(new RangeError())), RangeError);
  await assert.rejects(attempt(() => Promise.reject(new TypeError())), TypeError);

  const newer = await attempt(async () => {
    const waiting = await elsewhere(() => deployment(concurrency));
    await assert.rejects(gate.start(waiting, { wait: false }), { code: "in-progress" });
    return waiting;
  });

  const { attempts, result, collectedAt } = await gate.client.get(id);
  assert.deepEqual([attempts, result.outcome, collectedAt], [3, "succeeded", null]);
  assert.equal((await gate.client.audit(id)).filter(({ type }) => type === "result-reported").length, 3);
  await gate.start(newer, { wait: false });
});

test("Outside CI, another process can collect once after ask, and the order holds", async (t) => {
  const concurrency = crypto.randomUUID();
  const older = await deployment(concurrency);
  const program = new Program(t, "named-step.js", "", { METHOD: "ask", GROUP: concurrency });
  const [id] = await program.asked(1);
  await approver.approve(id);
  assert.equal(await program.ended, 0, program.output);

  await assert.rejects(gate.start(older), { code: "superseded" });
  await gate.client.collect(id);
  await assert.rejects(gate.client.collect(id), { code: "already-collected" });
});

test("Outside CI, ask waits for a running run", async (t) => {
  const concurrency = crypto.randomUUID();
  const running = await deployment(concurrency);
  await gate.start(running, { reportsResult: true });
  const waits = waitFor(t, running);

  const asked = gate.ask("Deploy", { ...approves, concurrency });

  assert.equal(await Promise.race([waits, asked]), "waits");
  await gate.client.reportResult(running, { outcome: "succeeded" });
  await asked;
});

test("A function runs inside another of its group, and a newer run waits for the outer function", async () => {
  const concurrency = crypto.randomUUID();
  const inner = new Gate().approved("Migrate", { ...approves, concurrency }, () => "migrated");
  const outer = gate.approved("Deploy", { ...approves, concurrency }, async () => {
    const { id } = await elsewhere(() => gate.client.create({ title: "Deploy", approvers: ["group:ops"], concurrency }));
    assert.equal(await inner(), "migrated");
    await approver.approve(id);
    await assert.rejects(gate.start(id, { wait: false }), { code: "in-progress" });
    return id;
  });

  await gate.start(await outer(), { wait: false });
});

for (const variable of ["APPROVALS_ID", "APPROVALS_ENCLOSING_IDS"]) {
  test(`A function runs in a child of the run that holds its group: ${variable}`, async (t) => {
    const concurrency = crypto.randomUUID();
    const parent = await deployment(concurrency);
    await gate.start(parent, { reportsResult: true });

    const environment = { METHOD: "approved", GROUP: concurrency, APPROVALS_ID: "не ID", [variable]: parent };
    const child = new Program(t, "named-step.js", "", environment);
    await approver.approve((await child.asked(1))[0]);

    assert.equal(await child.ended, 0, child.output);
    await assert.rejects(gate.start(await deployment(concurrency), { wait: false }), { code: "in-progress" });
  });
}
