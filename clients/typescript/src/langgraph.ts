import { Command, INTERRUPT, type Interrupt } from "@langchain/langgraph";
import { isRecord } from "./canonical-json.js";
import type { Approval, CreateApproval } from "./contracts.js";
import { reasonOf } from "./errors.js";
import { checkBeforeRun, checkInterruptedRun } from "./langgraph-breakpoints.js";
import { aboutCall, decide, type RunOptions, together } from "./run-options.js";

export type { RunOptions, ToolCall } from "./run-options.js";

/** What `interrupt` returns in the node. */
export interface Decision {
  approved: boolean;
  status: Exclude<Approval["status"], "pending">;
  /** What people said, or else the cause, such as `timeout`. */
  reason: string;
  /** The values that the question asked for. */
  inputs: Record<string, unknown> | null;
  /** The id of the approval. */
  id: string;
}

/** A compiled graph with a checkpointer. */
interface Graph {
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- Whatever the graph takes.
  invoke(input: any, config?: any): Promise<unknown>;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  getState(config: any): Promise<{ tasks: readonly unknown[] }>;
}

/**
 * Invokes a graph, asks people about all its open interrupts at once, and resumes each with its own decision, as soon as that is there. Called again with
 * the same thread after the process was killed, it goes on with the same questions.
 *
 * The value of an interrupt is a question: its title, or the fields of a request. Interrupts of LangChain's `humanInTheLoopMiddleware` are answered as it wants.
 *
 * @param input For a new run. A thread that was interrupted goes on from there instead.
 * @param config Has `configurable.thread_id`.
 * @throws TypeError if the graph uses `interruptBefore` or `interruptAfter`.
 */
export async function runApproved<G extends Graph>(
  graph: G, input: Parameters<G["invoke"]>[0], config: { configurable: { thread_id: string } & Record<string, unknown> } & Record<string, unknown>, options: RunOptions = {},
): Promise<Awaited<ReturnType<G["invoke"]>>> {
  const stop = new AbortController();
  const asking = { ...options, signal: options.signal ? AbortSignal.any([options.signal, stop.signal]) : stop.signal };
  const waiting = new Map<string, Promise<unknown>>();
  const decided = new Map<string, unknown>();
  try {
    await checkBeforeRun(graph, config);
    // Because `next` is empty while a node waits at its second interrupt, we look at the tasks.
    const { tasks } = await graph.getState(config);
    let state = await graph.invoke(tasks.length > 0 ? null : input, config);
    while (true) {
      const open = isRecord(state) && (state[INTERRUPT] as Interrupt[] | undefined);
      if (!open) return state as Awaited<ReturnType<G["invoke"]>>;
      await checkInterruptedRun(graph, config, open);
      for (const { id, value } of open) {
        // LangGraph gives every interrupt an id of its own, which is the same after a restart.
        if (!waiting.has(id!)) waiting.set(id!, answer([config.configurable.thread_id, id!], value, asking).then((decision) => decided.set(id!, decision)));
      }
      await Promise.race(waiting.values());
      const resume = Object.fromEntries(decided);
      for (const id of decided.keys()) waiting.delete(id);
      decided.clear();
      state = await graph.invoke(new Command({ resume }), config);
    }
  } finally {
    stop.abort();
  }
}

/** The value with which an interrupt goes on. */
async function answer(name: string[], value: unknown, options: RunOptions): Promise<unknown> {
  if (isRecord(value) && value["type"] === "tool_approval") return aboutTool(name, value as unknown as ActionRequest, options);
  if (isRecord(value) && Array.isArray(value["actionRequests"])) {
    const calls = value["actionRequests"] as ActionRequest[];
    return { decisions: await together(calls, options.signal, (call, signal, index) => aboutTool([...name, `${index}`], call, { ...options, signal })) };
  }
  const approval = await decide(["langgraph", ...name], typeof value === "string" ? { title: value } : questionIn(value), options);
  return { approved: approval.status === "approved", status: approval.status, reason: reasonOf(approval), inputs: approval.decision?.inputs ?? null, id: approval.id };
}

function questionIn(value: unknown): CreateApproval {
  if (isRecord(value) && typeof value["title"] === "string") return value as unknown as CreateApproval;
  throw new TypeError("The interrupt value must be a title, or a request object with a title.");
}

/** A call about which `humanInTheLoopMiddleware` asks. */
interface ActionRequest {
  name: string;
  args: Record<string, unknown>;
  description?: string;
}

async function aboutTool(name: string[], { name: tool, args, description }: ActionRequest, options: RunOptions): Promise<unknown> {
  const request = aboutCall({ name: tool, arguments: args }, options);
  const approval = await decide(["langgraph", ...name], { ...(description && { description }), ...request }, options);
  return approval.status === "approved" ? { type: "approve" } : { type: "reject", message: `Rejected: ${reasonOf(approval)}` };
}
