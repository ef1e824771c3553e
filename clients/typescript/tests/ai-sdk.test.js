import assert from "node:assert/strict";
import { test } from "node:test";
import { ToolLoopAgent } from "ai";
import { runApproved } from "approvals-client/ai-sdk";
import { approver } from "./service.js";

const usage = { inputTokens: { total: 1 }, outputTokens: { total: 1 } };

/** The parts with which a provider asks for approval of a tool that it executes itself, such as a tool of a remote MCP server. */
const providerCall = (amount) => [
  { type: "tool-call", toolCallId: `call_${amount}`, toolName: "refund", input: JSON.stringify({ amount }), providerExecuted: true, dynamic: true },
  { type: "tool-approval-request", approvalId: `approval_${amount}`, toolCallId: `call_${amount}` },
];

test("The provider receives the decisions on provider-executed tool calls", async () => {
  const prompts = [];
  const model = {
    specificationVersion: "v4",
    provider: "scripted",
    modelId: "scripted",
    supportedUrls: {},
    async doGenerate({ prompt }) {
      return prompts.push(prompt) === 1
        ? { content: [5, 5000].flatMap(providerCall), finishReason: { unified: "tool-calls" }, usage, warnings: [] }
        : { content: [{ type: "text", text: "Done." }], finishReason: { unified: "stop" }, usage, warnings: [] };
    },
  };
  const onAsked = ({ id, context }) => void (context.toolCall.arguments.amount > 1_000 ? approver.reject(id, "too much") : approver.approve(id));

  await runApproved(new ToolLoopAgent({ model }), "Two refunds, please.", { approvers: ["group:ops"], onAsked });

  const responses = prompts[1].filter(({ role }) => role === "tool").flatMap(({ content }) => content).filter(({ type }) => type === "tool-approval-response");
  assert.deepEqual(responses.map(({ approvalId, approved, reason }) => [approvalId, approved, reason]), [["approval_5", true, "votes"], ["approval_5000", false, "too much"]]);
});
