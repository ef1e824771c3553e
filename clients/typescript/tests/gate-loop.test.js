// What a gate does between its request and its action.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { Gate, gate } from "approvals-client";
import { linkOfRun } from "../dist/run-facts.js";
import { watchOutput } from "./freezes.js";
import { Program, serve } from "./service.js";

const autoApprove = { path: "", op: "exists" };
const mustNotRun = () => assert.fail("The action ran.");

function setEnvironment(t, variables) {
  const original = process.env;
  t.after(() => (process.env = original));
  process.env = { ...original, ...variables };
}

/** Runs a gate in a checkout that changes after the call of `route`. */
async function refusalAfterChange(t, route, change) {
  const folder = mkdtempSync(join(tmpdir(), "approvals-source-"));
  const before = process.cwd();
  t.after(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
  process.chdir(folder);
  setEnvironment(t, { CI: "true" });
  const git = (...args) => execFileSync("git", ["-c", "user.name=Bob", "-c", "user.email=bob@example.com", ...args], { encoding: "utf8" });
  const commits = [];
  const commit = () => {
    git("commit", "-q", "--allow-empty", "-m", `Commit ${commits.length}`);
    commits.push(git("rev-parse", "HEAD").slice(0, 7));
  };
  git("init", "-q", "-b", "main");
  commit();
  const fetch = async (url, init) => {
    const answer = await globalThis.fetch(url, init);
    if (new URL(url).pathname.endsWith(route)) (change ?? commit)();
    return answer;
  };
  const title = `deploy${randomUUID().slice(0, 8)}`;
  const failure = await new Gate({ fetch }).approved(title, { concurrency: title, autoApprove }, mustNotRun)().catch((thrown) => thrown);
  assert.equal(failure.code, "checkout-moved");
  const { value: request } = await gate.client.history({ q: title }).next();
  return { message: failure.message, request, commits };
}

test("A checkout that moves before the start costs no approval", async (t) => {
  const { message, request, commits: [from, to] } = await refusalAfterChange(t, "/approvals");
  assert.equal(message, `The checkout has moved from commit ${from} to ${to} since the request was made. The action did not run.`);
  assert.deepEqual([request.collectedAt, request.result], [null, null]);
});

test("A checkout that moves during the start is reported", async (t) => {
  const { request } = await refusalAfterChange(t, "/start");
  assert.match(request.result.message, /^The action did not run\. The checkout has moved .* made\.$/);
});

test("A failure of Git stops the action", async (t) => {
  const { message } = await refusalAfterChange(t, "/approvals", () => rmSync(".git", { recursive: true }));
  assert.match(message, /^Git cannot confirm/);
});

test("A request links to its run, and a replay in another run keeps that link", async (t) => {
  setEnvironment(t, { GITLAB_CI: "true" });
  const ask = (run, options) => {
    process.env.CI_PIPELINE_URL = `https://ci/${run}`;
    return gate.ask("Deploy", { autoApprove, ...options });
  };
  const idempotencyKey = randomUUID();
  const first = await ask(1, { idempotencyKey });
  const replay = await ask(2, { idempotencyKey });
  assert.deepEqual([replay.id, replay.link], [first.id, "https://ci/1"]);
  assert.equal((await ask(3, { link: "https://a" })).link, "https://a");
  assert.equal((await ask("4".repeat(5000))).link, null);
  process.env.APPROVAL_FACTS = "false";
  assert.equal((await ask(5)).link, null);
});

test("A link to GitHub names the run", (t) => {
  setEnvironment(t, { GITHUB_ACTIONS: "true", GITHUB_SERVER_URL: "https://github.com", GITHUB_REPOSITORY: "a/b", GITHUB_RUN_ID: "7" });
  assert.equal(linkOfRun(), "https://github.com/a/b/actions/runs/7");
});

test("A child process does not wait for its parent", async (t) => {
  const concurrency = randomUUID();
  const [id, output] = await gate.approved("Deploy", { concurrency, autoApprove }, async () => {
    const child = new Program(t, "child-gate.js", concurrency);
    await child.ended;
    return [process.env.APPROVALS_PARENT_IDS, child.stdout];
  })();

  const [code, child, message] = output.split("\n");
  assert.equal(code, "waits-for-parent");
  const remedy = `Leave out concurrency, or set APPROVALS_ID=${id} if this is part of that action.`;
  assert.equal(message, `The request would wait for request ${id}, whose action runs in a parent process. ${remedy}`);
  assert.equal((await gate.client.get(child)).decision.reasonCode, "withdrawn");
});

test("Concurrent actions are listed until each ends", async () => {
  const begin = () => new Promise((begun) => {
    const action = () => new Promise((end) => begun({ finish: () => (end(), ended) }));
    const ended = gate.approved("Deploy", { concurrency: randomUUID(), autoApprove }, action)();
  });
  const first = await begin();
  const firstId = process.env.APPROVALS_PARENT_IDS;
  const second = await begin();
  const ids = process.env.APPROVALS_PARENT_IDS.split(",");
  assert.deepEqual([ids.length, ids[0]], [2, firstId]);
  await first.finish();
  assert.equal(process.env.APPROVALS_PARENT_IDS, ids[1]);
  await second.finish();
  assert.equal(process.env.APPROVALS_PARENT_IDS, undefined);
});

const approval = { id: "4711", title: "Deploy", status: "approved", effectiveStatus: "approved", attempts: 2, deployment: null };
const used = { ...approval, collectedAt: "2027-01-04T18:00:00Z" };
const revoked = { status: 410, json: { code: "revoked", detail: "It is revoked." } };

/** The response to the first start is lost. `second` returns the response to the next one. */
async function afterLostStart(t, second, current, options = {}) {
  watchOutput(t);
  const starts = [];
  const results = [];
  const url = await serve(t, (call) => {
    if (call.path.endsWith("/start")) return starts.push(call) === 1 ? null : second();
    if (call.path.endsWith("/result")) results.push(call);
    return { json: call.method === "GET" ? current : approval };
  });
  await assert.rejects(new Gate({ url }).approved("Deploy", options, mustNotRun)(), (failure) => failure.name !== "AssertionError");
  return { results, key: starts[0].headers["idempotency-key"] };
}

test("The result after a lost start names the run", async (t) => {
  const { results: [{ headers, body }], key } = await afterLostStart(t, () => revoked, used);
  assert.equal(headers["approval-run"], key);
  assert.deepEqual(JSON.parse(body), { outcome: "failed", message: "The action did not run. It is revoked." });
});

test("A start that never arrived has no result", async (t) => {
  assert.deepEqual((await afterLostStart(t, () => revoked, approval)).results, []);
});

test("The approval of another run gets no result", async (t) => {
  assert.deepEqual((await afterLostStart(t, () => ({ status: 409, json: { code: "already-collected" } }), used)).results, []);
});

for (const [attempts, expected] of [[2, []], [3, ["3"]]]) {
  test(`A lost start without a claim is known by the attempts: ${attempts}`, async (t) => {
    const { results } = await afterLostStart(t, () => revoked, { ...approval, attempts }, { step: randomUUID() });
    assert.deepEqual(results.map(({ headers }) => headers["approval-attempt"]), expected);
  });
}

test("An aborted gate reports the start that was under way", async (t) => {
  const stop = new AbortController();
  const { results } = await afterLostStart(t, () => stop.abort(), used, { signal: stop.signal });
  assert.equal(JSON.parse(results[0].body).message, "The action did not run. The call was interrupted by AbortError.");
});

test("An expiry names the freeze that caused it", async (t) => {
  watchOutput(t);
  const valid = { ...approval, validUntil: "2027-01-04T20:41:07.250Z" };
  const responses = [
    { status: 408, json: { code: "frozen", approval: { ...valid, startHold: { kind: "freeze", ready: true } } } },
    { status: 410, json: { code: "expired", approval: valid } },
  ];
  const own = new Gate({ url: await serve(t, () => responses.shift()) });
  const message = "The approval expired at 2027-01-04 20:41:07Z while it waited for the end of a freeze.";
  await assert.rejects(own.start("4711"), { code: "expired", message });
});
