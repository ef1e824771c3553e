// Responses to `start` that a healthy server does not send.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ApprovalsClient } from "approvals-client";
import { watchOutput } from "./freezes.js";
import { serve } from "./service.js";

const approval = { id: "4711", title: "Deploy", status: "approved", effectiveStatus: "approved", attempts: 1, deployment: null };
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
