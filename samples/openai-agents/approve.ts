/**
 * An agent whose tool needs approval: the run stops before the call, people decide, and the same run goes on: approve.ts [TEXT [FILE]].
 * Started again with the same file after it was killed, it waits for the same decisions.
 */
import { Agent, tool } from "@openai/agents";
import { runApproved } from "approvals-client/openai-agents";
import { z } from "zod";

const refund = tool({
  name: "refund",
  description: "Issues a refund to a customer.",
  parameters: z.object({ customer: z.string(), amount: z.number() }),
  needsApproval: true,
  execute: async ({ customer, amount }) => `Refunded ${amount} EUR to ${customer}.`,
});

const agent = new Agent({ name: "Support", instructions: "Help the customer.", tools: [refund] });
const [text = "Customer 4711 wants 120 EUR back.", file] = process.argv.slice(2);
const result = await runApproved(agent, text, { approvers: process.env["APPROVERS"]?.split(","), state: file });
console.log(result.finalOutput);
