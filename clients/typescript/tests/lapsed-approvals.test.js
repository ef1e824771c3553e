import assert from "node:assert/strict";
import { test } from "node:test";
import { Annotation, interrupt, MemorySaver, START, StateGraph } from "@langchain/langgraph";
import { Gate } from "approvals-client";
import { runApproved } from "approvals-client/langgraph";
import { frameworks } from "./frameworks.js";
import { approver } from "./service.js";

const approvers = ["group:ops"];

const revoke = (id) => approver.revoke(id, "Wrong customer.");

/** Approves the request named "first". Once the run has that approval, calls `lapse` with its ID, and then approves the others. */
function lapsingFirst(lapse) {
  const gate = new Gate();
  const ask = gate.ask.bind(gate);
  let setLapsed;
  const lapsed = new Promise((resolve) => (setLapsed = resolve));
  gate.ask = async (title, options) => {
    const isFirst = (options.context?.toolCall.arguments.name ?? title) === "first";
    const onAsked = ({ id }) => void (isFirst ? approver.approve(id) : lapsed.then(() => approver.approve(id)));
    const approval = await ask(title, { ...options, onAsked });
    if (isFirst) setLapsed(await lapse(approval.id));
    return approval;
  };
  return { approvers, gate };
}

for (const [framework, run] of Object.entries(frameworks)) {
  test(`${framework}: of three parallel calls, the one that was revoked does not run`, async () => {
    const ran = [];
    const report = await run(["first", "second", "third"], (name) => `${ran.push(name)}`, lapsingFirst(revoke));
    assert.deepEqual(ran.sort(), ["second", "third"]);
    assert.match(report, /^Rejected: The approval of "Run act" was revoked by user:ann@example.com: Wrong customer\.$/m);
  });
}

for (const framework of ["ai-sdk", "openai-agents"]) {
  /** Runs one approved call, and aborts it when the server is unreachable at its start. Returns the options to resume with. */
  async function abortAtStart(ids) {
    let saved = null;
    let isDown = false;
    const save = (text) => {
      saved = text;
      isDown = ids.length > 0;
    };
    const limit = new AbortController();
    const fetch = async (...call) => {
      if (!isDown) return globalThis.fetch(...call);
      limit.abort();
      throw new Error("down");
    };
    const gate = new Gate({ fetch });
    const onAsked = ({ id }) => {
      ids.push(id);
      void approver.approve(id);
    };
    const options = { approvers, onAsked, state: { load: () => saved, save } };
    let runs = 0;
    const run = frameworks[framework](["first"], () => `${++runs}`, { ...options, gate, signal: limit.signal });
    await assert.rejects(run, { name: "AbortError" });
    assert.equal(runs, 0);
    return options;
  }

  test(`${framework}: a run that was aborted during an outage continues with the same approval`, async () => {
    const ids = [];
    assert.equal(await frameworks[framework](["first"], () => "done", await abortAtStart(ids)), "done");
    assert.equal(ids.length, 1);
  });

  test(`${framework}: a call that was revoked while no process waited is rejected`, async () => {
    const ids = [];
    const options = await abortAtStart(ids);
    await revoke(ids[0]);
    assert.match(await frameworks[framework](["first"], () => "done", options), /^Rejected: .*Wrong customer/);
    assert.equal(ids.length, 1);
  });
}

const config = { configurable: { thread_id: "1" } };
const log = Annotation({ reducer: (earlier, more) => [...earlier, ...more], default: () => [] });
const builder = () => new StateGraph(Annotation.Root({ log }));
const saved = (graph) => graph.compile({ checkpointer: new MemorySaver() });
const asks = (title) => () => ({ log: [interrupt(title).approved] });
const oneNode = (node) => builder().addNode("node", node).addEdge(START, "node");

/** Approves every request, but calls `lapse` with the first ID before it approves the second. */
function lapsingAtSecond(lapse) {
  const ids = [];
  const decide = async ({ id }) => {
    if (ids.push(id) === 2) await lapse(ids[0]);
    await approver.approve(id);
  };
  return { approvers, onAsked: (approval) => void decide(approval) };
}

const twoInterrupts = (act) => oneNode(() => {
  const decisions = [interrupt("first"), interrupt("second")];
  return decisions.every(({ approved }) => approved) ? act() : {};
});

const inSequence = (first, act) => builder()
  .addSequence({ first, prepare: () => ({ log: ["prepared"] }), second: asks("second"), act })
  .addEdge(START, "first");

/** Graphs whose action depends on two approvals that are requested one after the other. */
const graphs = {
  "one node": (act) => saved(twoInterrupts(act)),
  "one node of a subgraph": (act) => saved(oneNode(twoInterrupts(act).compile())),
  "two nodes": (act) => saved(inSequence(asks("first"), act)),
  "a finished subgraph and a node": (act) => saved(inSequence(oneNode(asks("first")).compile(), act)),
  "one node of a wrapped graph": (act) => {
    const graph = saved(twoInterrupts(act));
    return { invoke: graph.invoke.bind(graph), getState: graph.getState.bind(graph) };
  },
};

for (const [name, build] of Object.entries(graphs)) {
  test(`Two interrupts in ${name}: the action does not run if the first is revoked, even in a later call`, async () => {
    const graph = build(() => assert.fail("The action ran."));
    await assert.rejects(runApproved(graph, {}, config, lapsingAtSecond(revoke)), { code: "revoked" });
    await assert.rejects(runApproved(graph, {}, config, { approvers }), { code: "revoked" });
  });
}

/** Runs two parallel nodes, and revokes the first approval after its node has finished. */
function runInParallel(extend) {
  const ids = {};
  let setFinished;
  const finished = new Promise((resolve) => (setFinished = resolve));
  const first = () => {
    const { approved } = interrupt("first");
    setFinished();
    return { log: [approved] };
  };
  const decide = async ({ id, title }) => {
    ids[title] = id;
    if (title === "second") await finished.then(() => revoke(ids.first));
    await approver.approve(id);
  };
  const graph = builder().addNode({ first, second: asks("second") }).addEdge(START, "first").addEdge(START, "second");
  return runApproved(saved(extend(graph)), {}, config, { approvers, onAsked: (approval) => void decide(approval) });
}

test("A join does not run if the approval of a finished branch is revoked", async () => {
  const withJoin = (graph) => graph.addNode("act", () => assert.fail("The action ran.")).addEdge(["first", "second"], "act");
  await assert.rejects(runInParallel(withJoin), { code: "revoked" });
});

test("A revocation in a finished branch does not stop an independent branch", async () => {
  assert.deepEqual((await runInParallel((graph) => graph)).log, [true, true]);
});

test("A node that failed after its approval does not run again once the approval is revoked", async () => {
  const ids = [];
  const graph = saved(oneNode(() => {
    ids.push(interrupt("first").id);
    throw new Error("The bank is unavailable.");
  }));
  await assert.rejects(runApproved(graph, {}, config, lapsingAtSecond(revoke)), /The bank is unavailable/);
  await revoke(ids[0]);
  await assert.rejects(runApproved(graph, {}, config, { approvers }), { code: "revoked" });
  assert.equal(ids.length, 1);
});

test("A revocation in an earlier run of the thread does not stop a new run", async () => {
  const graph = saved(builder().addSequence({ ask: asks("first"), act: () => ({ log: ["done"] }) }).addEdge(START, "ask"));
  const options = lapsingAtSecond(revoke);
  await runApproved(graph, {}, config, options);
  assert.deepEqual((await runApproved(graph, {}, config, options)).log, [true, "done", true, "done"]);
});

const loop = (ask) => builder()
  .addSequence({ model: () => ({ log: ["model"] }), ask, act: () => ({ log: ["done"] }) })
  .addEdge(START, "model")
  .addConditionalEdges("act", ({ log }) => (log.length < 6 ? "model" : "__end__"));

test("A tool call that has run does not stop the next round of an agent in a subgraph", async () => {
  const review = () => ({ log: [interrupt({ type: "tool_approval", name: "act", args: {} }).type] });
  const { log } = await runApproved(saved(oneNode(loop(review).compile())), {}, config, lapsingAtSecond(revoke));
  assert.deepEqual(log, ["model", "approve", "done", "model", "approve", "done"]);
});

/** Like `lapsingAtSecond`, but the client sees the first approval expire. No validity is both short and safe on a slow machine. */
function expiringAtSecond() {
  let lapsedId;
  const fetch = async (url, init) => {
    const answer = await globalThis.fetch(url, init);
    if (!url.endsWith(`/${lapsedId}`)) return answer;
    return globalThis.Response.json({ ...(await answer.json()), effectiveStatus: "expired" });
  };
  return { ...lapsingAtSecond((id) => (lapsedId = id)), gate: new Gate({ fetch }) };
}

test("An expiry stops a later node, but not the next round of a loop", async () => {
  const graph = graphs["two nodes"](() => assert.fail("The action ran."));
  await assert.rejects(runApproved(graph, {}, config, expiringAtSecond()), { code: "expired" });
  const { log } = await runApproved(saved(loop(asks("again"))), {}, config, expiringAtSecond());
  assert.deepEqual(log, ["model", true, "done", "model", true, "done"]);
});

test("A revocation stops the next round of a loop", async () => {
  await assert.rejects(runApproved(saved(loop(asks("again"))), {}, config, lapsingAtSecond(revoke)), { code: "revoked" });
});
