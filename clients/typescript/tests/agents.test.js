import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { approver, Program } from "./service.js";

for (const program of ["langgraph.js", "openai-agents.js", "ai-sdk.js"]) {
  test(`${program}: each of three calls gets its own decision, also after the program was killed while it waited`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "approvals-client-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const state = join(folder, "run");
    const killed = new Program(t, program, state);
    const asked = await killed.asked(3);
    await killed.kill();
    // One is decided while nobody waits.
    const amounts = new Map();
    for (const id of asked) {
      const { context } = await approver.get(id);
      amounts.set(context.amount ?? context.toolCall.arguments.amount, id);
    }
    await approver.reject(amounts.get(5000), "too much");
    const restarted = new Program(t, program, state);
    const again = await restarted.asked(2);
    assert.deepEqual(again, asked.filter((id) => id !== amounts.get(5000)));
    for (const id of again) await approver.approve(id);
    assert.equal(await restarted.ended, 0, restarted.output);
    // The SDK of Vercel first tells the results of the approved calls.
    assert.deepEqual(restarted.output.trim().split("\n").slice(-3).sort(), ["Refunded 5 EUR.", "Refunded 7 EUR.", "Rejected: too much"]);
    if (program !== "langgraph.js") assert.deepEqual(readdirSync(folder), []);
  });
}
