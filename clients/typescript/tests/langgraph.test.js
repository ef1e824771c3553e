import assert from "node:assert/strict";
import { test } from "node:test";
import { Annotation, END, interrupt, MemorySaver, START, StateGraph } from "@langchain/langgraph";
import { runApproved } from "approvals-client/langgraph";
import { approver } from "./service.js";

const approvers = ["group:ops"];

/** A graph of one node, whose result is what the function returns. */
const graphOf = (run) => new StateGraph(Annotation.Root({ result: Annotation() })).addNode("node", () => ({ result: run() })).addEdge(START, "node").addEdge("node", END).compile({ checkpointer: new MemorySaver() });

test("Calls that LangChain's middleware stops get an answer in its form", async () => {
  // The two forms of humanInTheLoopMiddleware: all calls of a message in one interrupt, and one interrupt for each.
  const graph = graphOf(() => [
    interrupt({ actionRequests: [{ name: "refund", args: { amount: 5 } }, { name: "refund", args: { amount: 5000 } }], reviewConfigs: [] }),
    interrupt({ type: "tool_approval", tool_call_id: "call_1", name: "refund", args: { amount: 6000 }, description: "Refunds need approval." }),
  ]);
  const onAsked = ({ id, context }) => void (context.toolCall.arguments.amount > 1_000 ? approver.reject(id, "too much") : approver.approve(id));
  const { result } = await runApproved(graph, {}, { configurable: { thread_id: "1" } }, { approvers, onAsked, question: ({ name, arguments: { amount } }) => ({ title: `${name} ${amount}` }) });
  const rejected = { type: "reject", message: "Rejected: too much" };
  assert.deepEqual(result, [{ decisions: [{ type: "approve" }, rejected] }, rejected]);
});

test("Equal questions of one node are asked one after the other, and each gets its own decision", async () => {
  const ids = [];
  const onAsked = ({ id }) => void (ids.push(id) === 1 ? approver.approve(id) : approver.reject(id, "once is enough"));
  const graph = graphOf(() => [interrupt("Refund 5 EUR"), interrupt("Refund 5 EUR")]);
  const { result } = await runApproved(graph, {}, { configurable: { thread_id: "1" } }, { approvers, onAsked });
  assert.deepEqual(result.map(({ approved, id, reason }) => [approved, id, reason]), [[true, ids[0], "votes"], [false, ids[1], "once is enough"]]);
});

test("A run that starts again while the second interrupt of a node waits goes on there", async () => {
  const graph = graphOf(() => [interrupt("Manager"), interrupt("Finance")]);
  const [config, stop, ids] = [{ configurable: { thread_id: "1" } }, new AbortController(), []];
  const untilSecond = ({ id }) => void (ids.push(id) === 1 ? approver.approve(id) : stop.abort());
  await assert.rejects(runApproved(graph, {}, config, { approvers, signal: stop.signal, onAsked: untilSecond }), { name: "AbortError" });
  const { result } = await runApproved(graph, {}, config, { approvers, onAsked: ({ id }) => void approver.approve(id) });
  assert.deepEqual(result.map(({ id }) => id), ids);
});

test("An interrupt that is no question ends the run with an error, and asks nobody", async () => {
  const graph = graphOf(() => interrupt({ amount: 5 }));
  await assert.rejects(runApproved(graph, {}, { configurable: { thread_id: "1" } }, { approvers }), TypeError);
});

const builder = () => new StateGraph(Annotation.Root({ result: Annotation() }));
const payment = (pay) => builder().addNode("prepare", () => ({ result: "prepared" })).addNode("pay", pay).addEdge(START, "prepare").addEdge("prepare", "pay");
const parent = (node) => builder().addNode("child", node).addEdge(START, "child");
const saved = (graph, options) => graph.compile({ checkpointer: new MemorySaver(), ...options });
const beforePay = { interruptBefore: ["pay"] };
const invokesPayment = (pay) => (state, config) => payment(pay).compile(beforePay).invoke(state, config);

const breakpoints = {
  "interruptBefore": (pay) => [saved(payment(pay), beforePay)],
  "interruptBefore for every node": (pay) => [saved(payment(pay), { interruptBefore: "*" })],
  "interruptAfter": (pay) => [saved(payment(pay), { interruptAfter: ["prepare"] })],
  "interruptBefore in the config": (pay) => [saved(payment(pay)), beforePay],
  "interruptBefore in a nested subgraph": (pay) => [saved(parent(parent(payment(pay).compile(beforePay)).compile()))],
  "interruptBefore in a graph that a node invokes": (pay) => [saved(parent(invokesPayment(pay)))],
  "interruptBefore in a graph that a node invokes in parallel with an interrupt": (pay) => [
    saved(parent(invokesPayment(pay)).addNode("ask", () => void interrupt("Something else")).addEdge(START, "ask")),
  ],
};

for (const [name, build] of Object.entries(breakpoints)) {
  test(`Every call throws and the node does not run with ${name}`, async () => {
    let payments = 0;
    const [graph, options] = build(() => ({ result: ++payments }));
    const config = { configurable: { thread_id: name }, ...options };
    const run = () => runApproved(graph, {}, config, { approvers, onAsked: ({ id }) => void approver.approve(id) });
    await assert.rejects(run, /does not support interruptBefore/);
    await assert.rejects(run, /does not support interruptBefore/);
    assert.equal(payments, 0);
  });
}

test("A thread that other code left at a breakpoint is not resumed", async () => {
  const graph = saved(payment(() => assert.fail("The node ran.")), beforePay);
  const config = { configurable: { thread_id: "1" } };
  await graph.invoke({}, config);
  await assert.rejects(runApproved(graph, {}, config, { approvers }), /does not support interruptBefore/);
});

test("An interrupt in a subgraph, in parallel with a node that returns nothing, is not mistaken for a breakpoint", async () => {
  const child = payment(() => ({ result: interrupt("Pay").approved })).compile();
  const graph = saved(parent(child).addNode("log", () => undefined).addEdge(START, "log"));
  const { result } = await runApproved(graph, {}, { configurable: { thread_id: "1" } }, { approvers, onAsked: ({ id }) => void approver.approve(id) });
  assert.equal(result, true);
});
