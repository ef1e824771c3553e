// The real server behind a TLS terminator with a private certificate, and a proxy. All of them listen on loopback.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import * as http from "node:http";
import * as net from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import * as tls from "node:tls";
import { fileURLToPath } from "node:url";
import { approver, Program } from "./service.js";

const folder = mkdtempSync(join(tmpdir(), "approvals-client-"));
after(() => rmSync(folder, { recursive: true }));
const key = join(folder, "key.pem");
const certificate = join(folder, "certificate.pem");
const subject = ["-subj", "/CN=approvals", "-addext", "subjectAltName=IP:127.0.0.1,IP:127.0.0.2"];
const files = ["-keyout", key, "-out", certificate];
execFileSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "1", ...subject, ...files], { stdio: "pipe" });

function forward(socket, port) {
  const target = net.connect(port, "127.0.0.1");
  socket.pipe(target).pipe(socket);
  socket.on("error", () => target.destroy());
  target.on("error", () => socket.destroy());
}

async function listen(server) {
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  after(() => server.close());
  return server.address().port;
}

const identity = { key: readFileSync(key), cert: readFileSync(certificate) };
const port = await listen(tls.createServer(identity, (socket) => forward(socket, Number(new URL(approver.url).port))));
const proxyPort = await listen(http.createServer().on("connect", (_, socket) => {
  socket.write("HTTP/1.1 200 Connection established\r\n\r\n");
  forward(socket, port);
}));

const clean = { https_proxy: undefined, HTTPS_PROXY: undefined, no_proxy: undefined, NO_PROXY: undefined, NODE_USE_ENV_PROXY: undefined };
const direct = { ...clean, APPROVALS_URL: `https://127.0.0.1:${port}` };

/** The terminator does not listen on this IP address, so only the proxy leads to the server. */
const behindProxy = {
  ...clean,
  APPROVALS_URL: `https://127.0.0.2:${port}`,
  HTTPS_PROXY: `http://127.0.0.1:${proxyPort}`,
  NODE_EXTRA_CA_CERTS: certificate,
};

async function assertCall(t, environment, exitCode, output) {
  const program = new Program(t, "one-call.js", "", environment);
  assert.equal(await program.ended, exitCode, program.output);
  assert.match(program.output, output);
}

test("An untrusted certificate fails immediately", (t) => assertCall(t, direct, 10, /is not trusted .*NODE_EXTRA_CA_CERTS/));

const invalidCertificates = [
  ["An expired certificate", ["127.0.0.1", "2000", "2001"], /It has expired\. .*clock\.$/m],
  ["A certificate that is not valid yet", ["127.0.0.1", "2998", "2999"], /It is not valid yet\. .*clock\.$/m],
  ["A certificate for another host", ["127.0.0.2", "2000", "2999"], /It is for another host\. .*this host\.$/m],
];

for (const [name, terms, advice] of invalidCertificates) {
  test(`${name} gets its own advice`, async (t) => {
    const own = mkdtempSync(join(folder, "invalid-"));
    execFileSync("sh", [fileURLToPath(new URL("../../../tests/self-signed.sh", import.meta.url)), own, ...terms], { stdio: "pipe" });
    const trusted = join(own, "certificate.pem");
    const ownPort = await listen(tls.createServer({ key: readFileSync(join(own, "key.pem")), cert: readFileSync(trusted) }));
    await assertCall(t, { ...clean, APPROVALS_URL: `https://127.0.0.1:${ownPort}`, NODE_EXTRA_CA_CERTS: trusted }, 10, advice);
  });
}

test("NODE_EXTRA_CA_CERTS trusts it", (t) => assertCall(t, { ...direct, NODE_EXTRA_CA_CERTS: certificate }, 0, /^pending$/m));

test("An ignored proxy fails immediately", (t) => assertCall(t, behindProxy, 10, /HTTPS_PROXY is set.*NODE_USE_ENV_PROXY=1/));

test("NODE_USE_ENV_PROXY uses the proxy", (t) => assertCall(t, { ...behindProxy, NODE_USE_ENV_PROXY: "1" }, 0, /^pending$/m));

test("A host in NO_PROXY is retried as usual", (t) => assertCall(t, { ...behindProxy, NO_PROXY: "other, 127.0.0.2" }, 1, /was retried/));
