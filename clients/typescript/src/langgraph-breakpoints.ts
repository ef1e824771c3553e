// LangGraph passes a static breakpoint (`interruptBefore` or `interruptAfter`) whenever its thread is resumed, and the breakpoint has no value that could carry a
// rejection. Because `runApproved` resumes threads automatically, it refuses graphs with static breakpoints.
import type { BaseCheckpointSaver, StateSnapshot } from "@langchain/langgraph";

interface Breakpoints {
  interruptBefore?: readonly string[] | "*";
  interruptAfter?: readonly string[] | "*";
}

/** The members of a compiled graph that are used here. An object that wraps a graph may lack the optional ones. */
interface CompiledGraph extends Breakpoints {
  config?: Breakpoints;
  checkpointer?: BaseCheckpointSaver | boolean;
  getState(config: object): Promise<StateSnapshot>;
  getSubgraphsAsync?(namespace: undefined, recurse: true): AsyncIterable<[string, CompiledGraph]>;
}

/** The task ID and channel of the pending write that marks a checkpoint as stopped at a breakpoint. LangGraph ignores the writes of unknown tasks. */
const marker = "approvals-client-breakpoint";

/** Throws if the graph, a subgraph or the config declares a breakpoint, or if an earlier call left the thread at a breakpoint. */
export async function checkBeforeRun(target: object, config: object): Promise<void> {
  const graph = target as CompiledGraph;
  const sources: (Breakpoints | undefined)[] = [config, graph, graph.config];
  for await (const [, subgraph] of graph.getSubgraphsAsync?.(undefined, true) ?? []) sources.push(subgraph, subgraph.config);
  if (sources.some((source) => source?.interruptBefore?.length || source?.interruptAfter?.length)) throw unsupported();
  const { writes } = await threadOf(graph, config);
  if (writes?.some(([task]) => task === marker)) throw unsupported();
}

/**
 * Throws if an interrupted run stopped at a breakpoint, and marks the thread so that later calls throw too. This finds the breakpoints of a graph that a node
 * invokes in its own code, which are not visible before the run.
 *
 * @param interrupts The interrupts that the run returned. A breakpoint adds none.
 */
export async function checkInterruptedRun(target: object, config: object, interrupts: readonly unknown[]): Promise<void> {
  const { snapshot, checkpointer, writes } = await threadOf(target as CompiledGraph, config);
  // A task that finished or called `interrupt` has a pending write.
  const hasStoppedTask = writes !== undefined && snapshot.tasks.some(({ id }) => !writes.some(([task]) => task === id));
  if (interrupts.length > 0 && !hasStoppedTask) return;
  await checkpointer?.putWrites(snapshot.config, [[marker, true]], marker);
  throw unsupported();
}

async function threadOf(graph: CompiledGraph, config: object) {
  const snapshot = await graph.getState(config);
  const checkpointer = typeof graph.checkpointer === "object" ? graph.checkpointer : undefined;
  return { snapshot, checkpointer, writes: (await checkpointer?.getTuple(snapshot.config))?.pendingWrites };
}

function unsupported(): TypeError {
  return new TypeError("runApproved does not support interruptBefore or interruptAfter. Call interrupt() in the node instead, and check the decision that it returns.");
}
