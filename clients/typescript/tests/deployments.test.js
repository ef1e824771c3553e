// A gate with `service` deploys it to the environment of its policy.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { gate, Receipt } from "approvals-client";
import { operate, watchOutput } from "./freezes.js";

process.env.CI = "true";

const folder = mkdtempSync(join(tmpdir(), "approvals-deployments-"));
process.chdir(folder);
after(() => rmSync(folder, { recursive: true }));
git("init", "-q", "-b", "main");

function git(...args) {
  return execFileSync("git", ["-c", "user.name=Bob", "-c", "user.email=bob@example.com", ...args], { encoding: "utf8" }).trim();
}

function commit() {
  writeFileSync("version", randomUUID());
  git("add", ".");
  git("commit", "-q", "-m", "Change");
  return git("rev-parse", "HEAD");
}

/** The policy has its own name as its environment, and approves automatically. */
async function savePolicy(prefix, promoteFrom) {
  const environment = `${prefix}-${randomUUID()}`;
  const rules = { approvers: ["group:ops"], autoApprove: { path: "", op: "exists" } };
  await operate("PUT", `policies/${environment}`, { environment, promoteFrom, ...rules });
  return environment;
}

async function prepare(t) {
  watchOutput(t);
  const staging = await savePolicy("staging");
  return { head: commit(), staging, production: await savePolicy("production", staging) };
}

function deploy(policy, action = () => undefined) {
  return gate.approved("Deploy", { policy, service: "shop" }, action)();
}

test("A commit reaches production only after staging", async (t) => {
  const { head, staging, production } = await prepare(t);
  await assert.rejects(deploy(production), { name: "Rejected", message: /has never run in staging/ });
  await deploy(staging);

  const { id, deployment } = await gate.ask("Deploy", { policy: production, service: "shop", concurrency: "eu" });

  assert.deepEqual(deployment, { service: "shop", environment: production, instance: "eu", commit: head });
  const receipt = await Receipt.verify(await gate.client.receipt(id), await gate.client.keySet());
  assert.deepEqual(receipt.content.deployment, deployment);
});

test("A function that returns a failure has failed", async (t) => {
  const { staging, production } = await prepare(t);
  const setsCode = () => void (process.exitCode = 3);
  t.after(() => (process.exitCode = undefined));
  for (const action of [() => 3, () => false, () => spawnSync("false"), () => spawnSync("./missing"), setsCode]) {
    await deploy(staging, action);
    await assert.rejects(deploy(production), { message: /failed in staging/ });
  }
});

test("A function that returns another value succeeds", async (t) => {
  const { staging, production } = await prepare(t);
  for (const value of [0, true, "3", { status: 200 }, spawnSync("true")]) {
    commit();
    await deploy(staging, () => value);
    assert.equal(await deploy(production, () => "deployed"), "deployed");
  }
});

for (const [name, action, outcome] of [
  ["The function exits with 0", "process.exit(0)", "succeeded"],
  ["The function exits with 1", "process.exit(1)", "failed"],
  ["Other code exits with 0", "new Promise(() => started.resolve())", "failed"],
]) {
  test(`${name}, and the result frees the group`, async (t) => {
    const { staging } = await prepare(t);
    const program = `
      import { gate } from ${JSON.stringify(import.meta.resolve("approvals-client"))};
      const started = Promise.withResolvers();
      started.promise.then(() => process.exit(0));
      await gate.approved("Deploy", { policy: "${staging}", service: "shop" }, () => ${action})();`;

    const { stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", program], { encoding: "utf8" });

    const { items } = await operate("GET", `deployments?environment=${staging}`);
    assert.equal(items[0].latest.outcome, outcome, stderr);
  });
}

test("A commit is compared with the live one", async (t) => {
  const { head, staging } = await prepare(t);
  await deploy(staging);
  commit();

  const { source } = await gate.ask("Deploy", { policy: staging, service: "shop" });

  assert.deepEqual(source.comparisons.map((comparison) => comparison.with), [head]);
});

test("Nested requests need no place and no promotion", async (t) => {
  const { staging, production } = await prepare(t);
  const createPart = () => gate.client.create({ title: "Migrate", policy: production }, production);
  await deploy(staging);

  const [same, first, retry] = await deploy(production, async () => [
    await gate.ask("Part", { policy: production, service: "shop" }), await createPart(), await createPart(),
  ]);

  assert.equal(same.deployment, null);
  assert.deepEqual([first.status, first.id], ["approved", retry.id]);
});

test("A deployment needs no title", async (t) => {
  const { staging } = await prepare(t);
  assert.equal((await gate.client.create({ policy: staging, service: "shop" })).title, `Deploy shop to ${staging}`);
});

test("Each service of a step has its own key", async (t) => {
  const { staging } = await prepare(t);
  const ask = (service) => gate.ask("Deploy", { policy: staging, service, step: staging });
  assert.deepEqual([(await ask("shop")).deployment.service, (await ask("billing")).deployment.service], ["shop", "billing"]);
});
