// Responses to `start` that a healthy server does not send.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ApprovalsClient, Gate } from "approvals-client";
import { watchOutput } from "./freezes.js";
import { serve } from "./service.js";

const approval = { id: "4711", title: "Deploy", status: "approved", effectiveStatus: "approved" };
const go = { json: approval, headers: { "Approval-Status": "approved" } };
const frozen = { status: 408, headers: { "Retry-After": "1" }, json: { code: "frozen", detail: "Incident 77" } };

/** A client whose server gives these responses, and then repeats the last. */
async function clientOf(t, ...responses) {
  const calls = [];
  const url = await serve(t, (call) => responses[Math.min(calls.push(call), responses.length) - 1]);
  return { client: new ApprovalsClient({ url, token: "t", maxAttempts: 2 }), calls };
}

const proxyResponses = {
  "a sign-in page": { text: "<html>Sign in.</html>", headers: { "Content-Type": "text/html" } },
  "a redirect": { status: 302, headers: { Location: "/sign-in" } },
  "JSON without the header": { json: approval },
  "an empty response": { status: 204, headers: go.headers },
  "another status in the header": { json: approval, headers: { "Approval-Status": "pending" } },
};
for (const [name, response] of Object.entries(proxyResponses)) {
  test(`A start fails for ${name}`, async (t) => {
    watchOutput(t);
    const { client } = await clientOf(t, frozen, response);
    await assert.rejects(client.start("4711"), { message: /^A proxy responded instead of the server/ });
  });
}

test("Any 408 with a code is a wait, which is reported once and uses no attempts", async (t) => {
  const { lines } = watchOutput(t);
  const other = { status: 408, json: { code: "a-later-code", detail: "Another run is in progress." } };
  const { client, calls } = await clientOf(t, frozen, frozen, frozen, other, other, go);
  await client.start("4711");
  assert.deepEqual(lines, ["Incident 77", "Another run is in progress."]);
  assert.equal(calls.length, 6);
  assert.equal(new Set(calls.map(({ headers }) => headers["idempotency-key"])).size, 1);
});

for (const [name, response] of [["no response", null], ["a proxy's timeout", { status: 408 }], ["a proxy's error", { status: 502 }]]) {
  test(`After ${name}, a start waits only if the server has responded before`, async (t) => {
    watchOutput(t);
    const unknown = await clientOf(t, response);
    await assert.rejects(unknown.client.start("4711"), { canRetry: true });
    assert.equal(unknown.calls.length, 2);
    const known = await clientOf(t, frozen, ...Array(5).fill(response), go);
    await known.client.start("4711");
  });
}

test("A fallback uses the same key, and the next attempt calls start again", async (t) => {
  watchOutput(t);
  const { client, calls } = await clientOf(t, { status: 404 }, { json: approval }, { ...frozen, status: 409 }, go);
  await client.start("4711", { idempotencyKey: "run" });
  const posts = calls.filter(({ method }) => method === "POST");
  const described = posts.map(({ path, headers }) => `${path.split("/").at(-1)} ${headers["idempotency-key"]}`);
  assert.deepEqual(described, ["start run", "collect run", "start run"]);
});

const refusesClaim = { status: 400, json: { code: "invalid-request", errors: { claim: ["Unknown member."] } } };
for (const [version, refusal] of [["0.6.0", refusesClaim], ["0.5.0", { status: 404 }]]) {
  test(`A gate only checks its approval if its start reaches a node of version ${version}`, async (t) => {
    const calls = [];
    const url = await serve(t, ({ method, path }) => {
      calls.push(`${method} ${path.split("/").at(-1)}`);
      return path.endsWith("/start") ? refusal : { json: { ...approval, attempts: 0 } };
    });
    await new Gate({ url, token: "t" }).ask("Deploy");
    assert.deepEqual(calls, ["POST approvals", "POST start", "GET 4711"]);
  });
}

test("A server that returns 404 for everything fails the start", async (t) => {
  const { client } = await clientOf(t, { status: 404 });
  await assert.rejects(client.start("4711"), { code: "http-404" });
});

test("The client sends the package's version", async (t) => {
  const { client, calls } = await clientOf(t, go);
  await client.start("4711");
  const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  assert.equal(calls[0].headers["user-agent"], `approvals-typescript/${version}`);
});
