import type { ModelMessage, ToolApprovalResponse } from "ai";
import { aboutCall, confirm, decide, type RunOptions as Questions, together } from "./run-options.js";
import { type RunStore, Stops } from "./run-store.js";

export type { ToolCall } from "./run-options.js";
export type { RunStore } from "./run-store.js";

/** Fields for all questions, such as `policy` or `approvers`, and how to run. */
export interface RunOptions extends Questions {
  /** Keeps the messages while people decide: the path of a file, or a store. Absent: a run that is killed has to begin anew, and asks anew. */
  state?: string | RunStore | undefined;
}

/** What a `ToolLoopAgent` returns, and `generateText`. */
interface Result {
  content: readonly { type: string }[];
  responseMessages?: readonly ModelMessage[];
  /** Version 6 of the SDK has the messages here. */
  response?: { messages?: readonly ModelMessage[] };
}

/** What `generate` gets. */
interface Call {
  messages: ModelMessage[];
  abortSignal?: AbortSignal;
  /** Comes before each call of the model, with the results of the tools. */
  onStepStart?: (step: { messages: readonly ModelMessage[] }) => Promise<void>;
}

interface ApprovalRequest {
  type: "tool-approval-request";
  approvalId: string;
  toolCall: { toolName: string; input: unknown; providerExecuted?: boolean };
  isAutomatic?: boolean;
}

/**
 * Runs an agent, asks people about all calls at once that the SDK stops at (`toolApproval`, or `needsApproval` of a tool), and goes on with their decisions. The
 * model is told the reason of a rejection. Called again with the same state after the process was killed, it goes on with the same questions.
 *
 * @param agent A `ToolLoopAgent`, or `{ generate: (call) => generateText({ model, tools, ...call }) }`.
 * @param input For a new run. One that was killed goes on from its state instead.
 */
export async function runApproved<R extends Result>(
  agent: { generate(call: Call): PromiseLike<R> }, input: string | readonly ModelMessage[], options: RunOptions = {},
): Promise<R> {
  const { state: place, ...questions } = options;
  const stops = new Stops<{ messages: ModelMessage[]; open: ApprovalRequest[] }>(place);
  const abort = options.signal ? { abortSignal: options.signal } : {};
  let messages: ModelMessage[] = typeof input === "string" ? [{ role: "user", content: input }] : [...input];
  const keepResults = async (step: { messages: readonly ModelMessage[] }) => void (await stops.keep({ messages: [...step.messages], open: [] }));
  let progress: Pick<Call, "onStepStart"> = {};
  let stop = await stops.last();
  while (true) {
    if (!stop) {
      const result = await agent.generate({ messages, ...abort, ...progress });
      const open = result.content.filter((part): part is ApprovalRequest => part.type === "tool-approval-request" && !(part as ApprovalRequest).isAutomatic);
      if (open.length === 0) {
        await stops.end();
        return result;
      }
      stop = await stops.keep({ messages: [...messages, ...(result.responseMessages ?? result.response?.messages ?? [])], open });
    }
    const { id, state } = stop;
    const decided = await together(state.open, options.signal, ({ approvalId, toolCall }, signal) => {
      const call = { name: toolCall.toolName, arguments: toolCall.input };
      return decide(["ai-sdk", id, approvalId], aboutCall(call, questions), { ...questions, signal });
    });
    const decisions = await stops.spend(stop, () => confirm(decided, questions));
    const responses = state.open.map(({ approvalId, toolCall }, index): ToolApprovalResponse => {
      const { approved, reason, advice } = decisions[index]!;
      // The SDK sends a response to the provider only if it is marked as provider-executed.
      const target = toolCall.providerExecuted ? { providerExecuted: true } : {};
      return { type: "tool-approval-response", approvalId, approved, reason: advice ?? reason, ...target };
    });
    messages = responses.length > 0 ? [...state.messages, { role: "tool", content: responses }] : state.messages;
    // Because a provider runs its own tools within the call of the model, we keep no messages that approve one.
    progress = state.open.some(({ toolCall }) => toolCall.providerExecuted) ? {} : { onStepStart: keepResults };
    stop = undefined;
  }
}
