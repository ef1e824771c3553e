// Agents of the real frameworks. A scripted model calls the tool `act` once for each name, all at once, and then reports the results.
// Each function loads only its own framework, and returns the model's report.
import { z } from "zod";

const parameters = z.object({ name: z.string() });

async function aiSdk(names, act, options) {
  const { tool, ToolLoopAgent } = await import("ai");
  const { runApproved } = await import("approvals-client/ai-sdk");
  const usage = { inputTokens: { total: 1 }, outputTokens: { total: 1 } };
  const calls = names.map((name) => ({ type: "tool-call", toolCallId: name, toolName: "act", input: JSON.stringify({ name }) }));
  const doGenerate = async ({ prompt }) => {
    const results = prompt.filter(({ role }) => role === "tool").flatMap(({ content }) => content);
    const lines = results.filter(({ type }) => type === "tool-result").map(({ output }) => output.value ?? `Rejected: ${output.reason}`);
    if (lines.length === 0) return { content: calls, finishReason: { unified: "tool-calls" }, usage, warnings: [] };
    return { content: [{ type: "text", text: lines.join("\n") }], finishReason: { unified: "stop" }, usage, warnings: [] };
  };
  const model = { specificationVersion: "v4", provider: "scripted", modelId: "scripted", supportedUrls: {}, doGenerate };
  const tools = { act: tool({ inputSchema: parameters, execute: ({ name }) => act(name) }) };
  const agent = new ToolLoopAgent({ model, tools, toolApproval: { act: "user-approval" } });
  return (await runApproved(agent, "Act.", options)).text;
}

async function openaiAgents(names, act, options) {
  const { Agent, setTracingDisabled, tool, Usage } = await import("@openai/agents");
  const { runApproved } = await import("approvals-client/openai-agents");
  setTracingDisabled(true);
  const status = "completed";
  const calls = names.map((name) => ({ type: "function_call", callId: name, name: "act", arguments: JSON.stringify({ name }), status }));
  const getResponse = async ({ input }) => {
    const lines = input.filter(({ type }) => type === "function_call_result").map(({ output }) => output.text ?? output);
    const message = { type: "message", role: "assistant", status, content: [{ type: "output_text", text: lines.join("\n") }] };
    return { output: lines.length === 0 ? calls : [message], usage: new Usage() };
  };
  const tools = [tool({ name: "act", description: "Acts.", parameters, needsApproval: true, execute: ({ name }) => act(name) })];
  return (await runApproved(new Agent({ name: "Support", model: { getResponse }, tools }), "Act.", options)).finalOutput;
}

/** The interrupt has the form that LangChain's `humanInTheLoopMiddleware` gives it. */
async function langgraph(names, act, options) {
  const { Annotation, interrupt, MemorySaver, START, StateGraph } = await import("@langchain/langgraph");
  const { runApproved } = await import("approvals-client/langgraph");
  const actionRequests = names.map((name) => ({ name: "act", args: { name } }));
  const graph = new StateGraph(Annotation.Root({ decisions: Annotation(), lines: Annotation() }))
    .addNode("review", () => interrupt({ actionRequests }))
    .addNode("tools", ({ decisions }) => ({ lines: decisions.map(({ message }, index) => message ?? act(names[index])) }))
    .addEdge(START, "review")
    .addEdge("review", "tools")
    .compile({ checkpointer: new MemorySaver() });
  return (await runApproved(graph, {}, { configurable: { thread_id: crypto.randomUUID() } }, options)).lines.join("\n");
}

export const frameworks = { "ai-sdk": aiSdk, "openai-agents": openaiAgents, langgraph };
