import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { canonical, contextHash } from "../dist/canonical-json.js";
import { sha256 } from "../dist/sha256.js";
import { Counts, keyOf, stepOfEnvironment } from "../dist/step.js";

test("Keys are those of the Python client", () => {
  const step = { GITHUB_RUN_ID: "17", GITHUB_RUN_ATTEMPT: "1", GITHUB_JOB: "deploy" };
  const body = { title: "Deploy build 4711", policy: "production", context: { build: 4711, cost: 12.5 } };
  assert.equal(keyOf(step, body), "gate-7d370da95e27e50faa63294ff6b9e3a1feb9890869cabb769acd61c01501853d");
  assert.equal(keyOf(step, body, 1), "gate-59e105328e3b18ce34ac9ae24a113e4d549f54a16eb2656540dc29e2cfde6c7e");
  assert.equal(keyOf(["thread-7", "call_1"], { title: "Zahlung über 5 €" }), "gate-c1b1de96d8a5854731f611bba5eba45caeb6533607a4f35497b9352fbf14234f");
});

test("A step is named by the run, and by what tells equal runs apart", () => {
  const before = { ...process.env };
  try {
    process.env = { GITHUB_JOB: "deploy", CI_JOB_ID: "" };
    assert.equal(stepOfEnvironment(), undefined);
    process.env.GITHUB_RUN_ID = "17";
    assert.deepEqual(stepOfEnvironment(), { GITHUB_RUN_ID: "17", GITHUB_JOB: "deploy" });
  } finally {
    process.env = before;
  }
});

test("Matrix jobs on GitHub have different keys if their runners or their concurrency values differ", () => {
  const before = process.env;
  const keyOfJob = (runner, concurrency) => {
    process.env = { GITHUB_RUN_ID: "17", GITHUB_RUN_ATTEMPT: "1", GITHUB_JOB: "deploy", RUNNER_NAME: runner };
    return keyOf(stepOfEnvironment(), { title: "Deploy", concurrency });
  };
  try {
    assert.notEqual(keyOfJob("runner-1"), keyOfJob("runner-2"));
    assert.notEqual(keyOfJob("runner-1", "eu"), keyOfJob("runner-1", "us"));
  } finally {
    process.env = before;
  }
});

test("Equal questions count up, and one that got no decision gives its number back", () => {
  const counts = new Counts();
  assert.deepEqual([counts.take("a"), counts.take("a"), counts.take("b"), counts.take("a")], [0, 1, 0, 2]);
  counts.giveBack("a", 1);
  assert.deepEqual([counts.take("a"), counts.take("a")], [1, 3]);
});

test("Hashes are those of SHA-256, for every length of the last block", () => {
  for (let length = 0; length < 200; length++) {
    const text = "aé€😀".repeat(length).slice(0, length);
    assert.equal(sha256(text), createHash("sha256").update(text.toWellFormed?.() ?? text).digest("hex"));
  }
});

test("JSON is canonical", () => {
  assert.equal(canonical({ b: [1.0, -0, 1e21, 0.000001, 1e-7], a: undefined, "€": "\u000f\n/", "\ud83d\ude00": null, "\ufb33": true }), '{"b":[1,0,1e+21,0.000001,1e-7],"€":"\\u000f\\n/","😀":null,"\ufb33":true}');
  assert.equal(canonical([2n ** 53n, 2n ** 53n + 1n, new Date(0)]), '[9007199254740992,9007199254740993,"1970-01-01T00:00:00.000Z"]');
  assert.equal(contextHash({}), "sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a");
});

test("What JSON cannot hold is refused with its place", () => {
  for (const [value, kind] of [[NaN, "NaN"], [new Map([[1, 2]]), "Map"], [() => 1, "Function"], [new Uint8Array(1), "Uint8Array"]]) {
    assert.throws(() => canonical({ amounts: [1, value] }), { name: "TypeError", message: `The value at "/amounts/1" is not JSON serializable: ${kind}` });
  }
});
