// Comparisons and rollbacks. GitComparisonTests checks them against Git.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { Gate } from "approvals-client";
import { serve } from "./service.js";

process.env.CI = "true";

const autoApprove = { path: "", op: "exists" };

function git(...args) {
  return execFileSync("git", ["-c", "user.name=Bob", "-c", "user.email=bob@example.com", ...args], { encoding: "utf8" }).trim();
}

function commit(subject) {
  writeFileSync("version", randomUUID());
  git("add", ".");
  git("commit", "-q", "-m", subject);
  return git("rev-parse", "HEAD");
}

/** Changes to a new repository with two commits. */
function enterCheckout(t) {
  const folder = mkdtempSync(join(tmpdir(), "approvals-ships-"));
  process.chdir(folder);
  t.after(() => {
    process.chdir(tmpdir());
    rmSync(folder, { recursive: true });
  });
  git("init", "-q", "-b", "main");
  git("remote", "add", "origin", "https://example.com/a/b");
  return { old: commit("Old"), newest: commit("New") };
}

/** The calls of a gate that gets these replies, and then a refusal. */
async function sent(t, replies, options) {
  const calls = [];
  const url = await serve(t, ({ path, headers, body }) => {
    calls.push({ path, size: Number(headers["content-length"]), ...JSON.parse(body || "{}") });
    return replies.shift() ?? { status: 403, json: { code: "forbidden" } };
  });
  await assert.rejects(new Gate({ url }).ask("Deploy", { concurrency: "shop", ...options }), { code: "forbidden" });
  return calls;
}

async function sourceOf(t, base, options) {
  return (await sent(t, [{ json: { commits: [base] } }], options)).at(-1).source;
}

test("The baseline names the group, and is retried", async (t) => {
  enterCheckout(t);
  t.mock.method(console, "error", () => undefined);
  const [first, second, create] = await sent(t, [{ status: 503 }, { json: { commits: [] } }], { policy: "a", rollback: false });
  assert.deepEqual([first.path, second.path], Array(2).fill("/api/baseline?policy=a&concurrency=shop"));
  assert.deepEqual([create.source.comparisons, create.rollback], [[], undefined]);
});

test("A refused baseline leaves out only the comparisons", async (t) => {
  enterCheckout(t);
  const [, create] = await sent(t, [{ status: 404 }], { rollback: true, paths: ["version"] });
  assert.equal(create.rollback, true);
  assert.deepEqual(Object.keys(create.source).sort(), ["commits", "paths", "ref", "repository"]);
});

test("A refused rollback is not sent as a deployment", async (t) => {
  enterCheckout(t);
  const rollbacks = [];
  const url = await serve(t, ({ body }) => {
    if (body) rollbacks.push(JSON.parse(body).rollback);
    return { status: 400, json: { code: "invalid-request", errors: { rollback: ["No."] } } };
  });
  await assert.rejects(new Gate({ url }).ask("Deploy", { concurrency: "shop", rollback: true }), { code: "invalid-request" });
  assert.deepEqual(rollbacks, [true]);
});

test("Lists are shortened, but counts are not", async (t) => {
  const { old } = enterCheckout(t);
  for (let count = 0; count < 5; count++) commit("é".repeat(300));
  const [, { source, size }] = await sent(t, [{ json: { commits: [old] } }], { context: { text: "x".repeat(256 * 1024 - 4000) } });
  const { added } = source.comparisons[0];
  assert.deepEqual([added.count, added.commits.length], [6, 1]);
  assert(size <= 256 * 1024);
});

test("A comparison is left out after the time limit", async (t) => {
  const { old } = enterCheckout(t);
  let now = 0;
  t.mock.method(performance, "now", () => (now += 4_000));
  assert.deepEqual((await sourceOf(t, old)).comparisons, []);
});

test("A partial clone fetches nothing", async (t) => {
  const { old, newest } = enterCheckout(t);
  git("config", "uploadpack.allowFilter", "true");
  git("checkout", "-q", "-b", "hotfix", old);
  commit("Hotfix");
  git("clone", "-qn", "--filter=blob:none", pathToFileURL(".").href, "partial");
  process.chdir("partial");
  const packs = readdirSync(".git/objects/pack");
  assert.deepEqual((await sourceOf(t, newest)).comparisons, []);
  assert.deepEqual(readdirSync(".git/objects/pack"), packs);
});

test("Subjects are masked", async (t) => {
  const { old } = enterCheckout(t);
  commit("Set password=hunter2hunter2");
  const text = JSON.stringify(await sourceOf(t, old));
  assert.doesNotMatch(text, /hunter2/);
  assert.equal(text.match(/Set password=\[\(sensitive\):/g).length, 2);
});

test("A merge has the title of its pull request", async (t) => {
  const { old, newest } = enterCheckout(t);
  const merges = {
    "Merge pull request #12 from a/patch-1\n\nTitle": "Title",
    "Merge branch 'a' into 'main'\n\nTitle\n\nSee merge request a!1": "Title",
    "Merged in a (pull request #12)\n\nTitle\n\nApproved-by: Ann": "Title",
    "Pull request #12: Title\n\nMerge in A/b from a to main": "Title",
    "Merged PR 12: Title\n\nDescription": "Title",
    "Merge branch 'a' into 'b'\n\nSee merge request a!1": "Merge branch 'a' into 'b'",
    "Merge branch 'a'\n\nConflicts: version": "Merge branch 'a'",
  };
  for (const [message, subject] of Object.entries(merges)) {
    const revision = git("commit-tree", "-p", old, "-p", newest, "-m", message, "HEAD:");
    assert.equal((await sourceOf(t, old, { revision })).commits[0].subject, subject);
  }
});

test("The ref is a branch, or else a tag", async (t) => {
  const { old } = enterCheckout(t);
  git("tag", "main");
  git("tag", "-m", "Release", "v1", old);
  assert.equal((await sourceOf(t, old)).ref, "main");
  assert.equal((await sourceOf(t, old, { revision: "v1" })).ref, "v1");
  git("checkout", "-q", old);
  assert.equal((await sourceOf(t, old)).ref, "v1");
});

test("Paths are relative to the working directory", async (t) => {
  const { old } = enterCheckout(t);
  mkdirSync("scripts");
  process.chdir("scripts");
  const { paths, comparisons } = await sourceOf(t, old, { paths: ["../version"] });
  assert.deepEqual([paths, comparisons[0].added.countInPaths], [["version"], 1]);
  assert.equal((await sourceOf(t, old, { paths: [".."] })).paths, undefined);
});

test("A path can be newer than the revision", async (t) => {
  const { old } = enterCheckout(t);
  writeFileSync("added", "");
  commit("Add a file");
  assert.deepEqual((await sourceOf(t, old, { revision: "HEAD~1", paths: ["added"] })).paths, ["added"]);
});

test("An old build starts only as a rollback", async (t) => {
  const { old, newest } = enterCheckout(t);
  const concurrency = randomUUID();
  const deploy = (options) => new Gate().ask("Deploy", { concurrency, autoApprove, step: randomUUID(), ...options });
  const log = t.mock.method(console, "error", () => undefined).mock;
  await deploy();
  git("reset", "-q", "--hard", old);
  await assert.rejects(deploy(), { code: "superseded", message: /--rollback(?!.*named steps)/ });
  assert(!log.calls.some((call) => /goes back/.test(call.arguments[0])));
  log.resetCalls();

  const { rollback, source } = await deploy({ rollback: true });

  assert.deepEqual([rollback, source.comparisons[0].removed.count], [true, 1]);
  const [summary, warning] = log.calls.map((call) => call.arguments[0]);
  assert(summary.includes(newest.slice(0, 7)), summary);
  assert.match(warning, /^Warning: /);
  await deploy();
  assert(log.calls.some((call) => /^The live run is a rollback/.test(call.arguments[0])));
});

test("A revision ships instead of the checkout, and neither may move", async (t) => {
  const { old, newest } = enterCheckout(t);
  t.mock.method(console, "error", () => undefined);
  const deploy = (move) => {
    git("tag", "-f", "v1", old);
    const fetch = (...call) => {
      if (move) git(...move);
      return globalThis.fetch(...call);
    };
    return new Gate({ fetch }).ask("Deploy", { concurrency: randomUUID(), autoApprove, revision: "v1" });
  };
  assert.equal((await deploy()).source.commits[0].id, old);
  await assert.rejects(deploy(["tag", "-f", "v1", newest]), { code: "checkout-moved", message: /The revision 'v1' has moved/ });
  await assert.rejects(deploy(["checkout", "-q", old]), { code: "checkout-moved", message: /The checkout has moved/ });
});

test("Mistaken options are refused", async (t) => {
  enterCheckout(t);
  for (const [options, message] of [
    [{ revision: "v9" }, /cannot find the revision 'v9'/],
    [{ revision: "--all" }, /cannot find the revision/],
    [{ paths: ["vers*"] }, /has no path/],
    [{ paths: ["../version"] }, /has no path/],
    [{ paths: [""] }, /must not be empty/],
    [{ paths: ["version"], concurrency: undefined }, /need service or concurrency/],
  ]) {
    await assert.rejects(new Gate().ask("Deploy", { concurrency: "shop", autoApprove, ...options }), { code: "invalid-request", message });
  }
});
