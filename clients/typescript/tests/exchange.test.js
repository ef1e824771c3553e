import assert from "node:assert/strict";
import { createServer } from "node:http";
import { test } from "node:test";
import { ApprovalsClient, Gate } from "approvals-client";
import { Backoff } from "../dist/timing.js";
import { serve } from "./service.js";

const decision = { outcome: "approved", cause: "votes", reason: null };
const approved = { id: "4711", status: "approved", title: "Deploy", attempts: 0, deployment: null, decision };

const expired = (status) => ({ status, json: { status, code: "expired", detail: "The approval has expired." } });

/** Ends each of the client's pauses between attempts immediately, and returns the list that records them. Other timers run as usual. */
function skipPauses(t) {
  const pauses = [];
  const backoff = t.mock.method(Backoff.prototype, "next");
  const { setTimeout } = globalThis;
  t.mock.method(globalThis, "setTimeout", (callback, delay, ...rest) => {
    const isPause = backoff.mock.calls.some(({ result }) => result === delay);
    if (isPause) pauses.push(delay);
    return setTimeout(callback, isPause ? 0 : delay, ...rest);
  });
  return pauses;
}

test("A call is repeated with its key and text after 503, 429 and a lost answer", async (t) => {
  const pauses = skipPauses(t);
  const seen = [];
  const answers = [{ status: 503 }, null, { status: 429, headers: { "Retry-After": "30" }, json: { code: "rate-limited" } }, { status: 201, json: approved }];
  const url = await serve(t, ({ headers, body }) => {
    seen.push({ key: headers["idempotency-key"], body });
    return answers[seen.length - 1];
  });
  assert.equal((await new ApprovalsClient({ url, token: "t" }).create({ title: "Deploy" })).id, "4711");
  assert.equal(seen.length, 4);
  assert.equal(new Set(seen.map(({ key, body }) => key + body)).size, 1);
  assert.equal(pauses.length, 3);
  assert(pauses[2] >= 30_000, "it did not wait for as long as the service asked");
});

test("A body without a length is a lost answer when it is cut, and an answer when it is whole", async (t) => {
  let raw;
  const client = new ApprovalsClient({ url: await serve(t, () => ({ raw })), token: "t", maxAttempts: 1 });
  const head = (status, type) => `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Type: ${type}\r\n\r\n`;
  const ok = head("200 OK", "application/json");
  for (raw of [ok + '{"id": "47', ok, head("409 Conflict", "application/problem+json") + '{"code": "in-fl']) {
    await assert.rejects(client.create({ title: "Deploy" }), { outcomeUnknown: true, canRetry: true }, raw);
  }
  raw = ok + JSON.stringify(approved);
  assert.equal((await client.create({ title: "Deploy" })).id, "4711");
  raw = head("403 Forbidden", "text/plain");
  await assert.rejects(client.create({ title: "Deploy" }), { status: 403 });
});

test("A receipt without a length is a lost answer until it is whole", async (t) => {
  let body;
  const url = await serve(t, () => ({ raw: `HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Type: application/jose\r\n\r\n${body}` }));
  const client = new ApprovalsClient({ url, token: "t", maxAttempts: 1 });
  const receipt = `header.payload.${"s".repeat(86)}`;
  for (body of ["", "header.pay", "header.payload.", receipt.slice(0, -1)]) {
    await assert.rejects(client.receipt("4711"), { outcomeUnknown: true, canRetry: true }, body);
  }
  body = receipt;
  assert.equal(await client.receipt("4711"), receipt);
});

test("A call fails at once when it is refused, or when the service asks for a long delay", async (t) => {
  let calls = 0;
  const answers = [{ status: 400, json: { code: "invalid-request", detail: "Wrong.", errors: { approvers: ["ops is no principal."] } } }, { status: 503, headers: { "Retry-After": "3600" } }];
  const url = await serve(t, () => answers[calls++]);
  const client = new ApprovalsClient({ url, token: "t" });
  await assert.rejects(client.create({ title: "Deploy" }), { name: "ApprovalsError", status: 400, code: "invalid-request", outcomeUnknown: false, message: "Wrong. approvers: ops is no principal." });
  await assert.rejects(client.create({ title: "Deploy" }), { code: "http-503", outcomeUnknown: true, retryAfterMs: 3_600_000 });
  assert.equal(calls, 2);
});

test("A balancer that leads elsewhere for good is named, and a page of a proxy is no answer", async (t) => {
  let location;
  const url = await serve(t, ({ path }) => ({ ...(location ? { status: location[0], headers: { Location: location[1] + path } } : { text: "<html>Sign in first.</html>", headers: { "Content-Type": "text/html" } }) }));
  const client = new ApprovalsClient({ url, token: "t", maxAttempts: 1 });
  await assert.rejects(client.get("4711"), { outcomeUnknown: true, message: /^A proxy responded instead of the server/ });
  location = [308, "https://approvals.example.com/here"];
  await assert.rejects(client.get("4711"), { status: 308, message: "The server redirected to https://approvals.example.com/here. Use that URL instead." });
  await assert.rejects(client.waitForDecision("4711"), { status: 308 });
  location = [302, url.replace("http:", "https:")];
  await assert.rejects(client.get("4711"), { message: `The server redirected to ${location[1]}. Use that URL instead.` });
  location = [302, "https://login.example.com/?to="];
  await assert.rejects(client.get("4711"), { outcomeUnknown: true });
});

test("A wait goes on after anything but a refusal", async (t) => {
  const pauses = skipPauses(t);
  const answers = [{ status: 204 }, { status: 302, headers: { Location: "/maintenance" } }, null, { text: "<html></html>" }, { status: 500 }, { json: approved }];
  const url = await serve(t, () => answers.shift());
  assert.equal((await new ApprovalsClient({ url, token: "t" }).waitForDecision("4711")).status, "approved");
  assert.equal(answers.length, 0);
  assert.equal(pauses.length, 5);
});

test("A key whose approval has expired creates a new request, and an expiry during the wait stops the call", async (t) => {
  const keys = [];
  const url = await serve(t, ({ path, headers }) => {
    if (path !== "/api/approvals") return expired(410);
    keys.push(headers["idempotency-key"]);
    return keys.at(-1) === "build" ? expired(409) : { status: 201, json: { id: "4711", status: "pending" } };
  });
  await assert.rejects(new Gate({ url, token: "t" }).ask("Deploy", { idempotencyKey: "build", onAsked() {} }), { code: "expired" });
  assert.deepEqual(keys, ["build", "build+"]);
});

test("A token that expired on its way is replaced", async (t) => {
  const tokens = ["old", "new"];
  const url = await serve(t, ({ headers }) => (headers.authorization === "Bearer new" ? { json: approved } : { status: 401, json: { code: "unauthenticated" } }));
  assert.equal((await new ApprovalsClient({ url, token: () => tokens.shift() }).get("4711")).id, "4711");
});

test("Nothing was sent only if no attempt connected", async (t) => {
  skipPauses(t);
  const server = createServer(() => server.close().closeAllConnections());
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const url = `http://127.0.0.1:${server.address().port}`;
  const client = new ApprovalsClient({ url, token: "t" });
  await assert.rejects(client.create({ title: "Deploy" }), /ECONNREFUSED.*the outcome is unknown/);
  await assert.rejects(client.create({ title: "Deploy" }), { canRetry: true, message: new RegExp(`${url} .*nothing was sent`) });
});

test("A service that does not respond is named", async (t) => {
  const url = await serve(t, () => null);
  await assert.rejects(new ApprovalsClient({ url, maxAttempts: 1 }).get("4711"), { code: "unavailable", message: new RegExp(`^No response from ${url} \\(.+\\); the outcome is unknown\\.$`) });
  assert.throws(() => new ApprovalsClient({ url: "approvals.example.com" }), TypeError);
});
