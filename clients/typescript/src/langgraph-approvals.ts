// LangGraph stores the value of an answered interrupt. It replays the value when the node runs again, and later nodes act on the result.
// So the approvals behind these values are recorded with the thread's checkpoints, and checked again whenever the thread is resumed.
import type { BaseCheckpointSaver, CheckpointTuple, StateSnapshot } from "@langchain/langgraph";
import { ApprovalsError } from "./errors.js";
import { gateOf, type RunOptions, together } from "./run-options.js";

/** The members of a compiled graph that are used here. An object that wraps a graph may lack the checkpointer. */
interface CompiledGraph {
  checkpointer?: BaseCheckpointSaver | boolean;
  getState(config: object, options: { subgraphs: true }): Promise<StateSnapshot>;
}

/** The approvals that one interrupt received. */
interface Grant {
  ids: string[];
  taskId: string;
  node: string;
  /** The tools of LangChain's middleware run in the next step, which uses up their approvals. */
  isForTools: boolean;
}

interface Dependency {
  id: string;
  /** The node has run again in a loop. A long loop must not fail because the approval of a finished round has expired. */
  isOfEarlierRound: boolean;
}

/** The channel of the pending writes that hold grants, and the prefix of their task IDs. LangGraph ignores the writes of unknown tasks. */
const channel = "approvals-client-grant";

/** The channels that a task writes to before it has finished. */
const unfinishedChannels = ["__interrupt__", "__resume__", "__error__", "__error_source_node__"];

/** The channels with which a finished task starts other nodes. */
const triggerChannels = /^(branch:|join:|__pregel_tasks$)/;

/** The grants of graphs whose checkpointer is hidden, by thread. They do not survive the process. */
const unsaved = new WeakMap<object, Map<string, Grant[]>>();

/** Records the approvals with which an interrupt is about to be resumed. */
export async function recordApprovals(target: object, config: object, interruptId: string, ids: string[], isForTools: boolean) {
  if (ids.length === 0) return;
  const graph = target as CompiledGraph;
  const root = await graph.getState(config, { subgraphs: true });
  const taskIn = ({ tasks }: StateSnapshot) => tasks.find(({ interrupts }) => interrupts.some(({ id }) => id === interruptId));
  // A question is recorded in the root graph, because later nodes can depend on it after its subgraph has finished.
  const snapshot = (isForTools && withSubgraphs(root).reverse().find(taskIn)) || root;
  const task = taskIn(snapshot);
  const grant: Grant = { ids, taskId: task?.id ?? "", node: task?.name ?? "", isForTools };
  if (typeof graph.checkpointer === "object") {
    await graph.checkpointer.putWrites(snapshot.config, [[channel, grant]], `${channel}-${ids[0]}`);
  } else {
    unsavedGrants(graph, root).push(grant);
  }
}

/**
 * Throws `NotApproved` unless every recorded approval that the rest of the run depends on still holds. A stored value is not replaced
 * with a denial, because the node could then take another path and receive the answers to other questions.
 */
export async function checkEarlierApprovals(target: object, config: object, options: RunOptions): Promise<void> {
  const dependencies = await dependenciesOfThread(target as CompiledGraph, config);
  await together(dependencies, options.signal, async ({ id, isOfEarlierRound }, signal) => {
    try {
      await gateOf(options).check(id, signal);
    } catch (failure) {
      const hasExpired = failure instanceof ApprovalsError && failure.code === "expired";
      if (!hasExpired || !isOfEarlierRound) throw failure;
    }
  });
}

async function dependenciesOfThread(graph: CompiledGraph, config: object): Promise<Dependency[]> {
  const root = await graph.getState(config, { subgraphs: true });
  const { checkpointer } = graph;
  if (typeof checkpointer !== "object") {
    const waiting = withSubgraphs(root).flatMap(({ tasks }) => tasks.map(({ id }) => id));
    const grants = unsavedGrants(graph, root).filter(({ taskId }) => waiting.includes(taskId));
    return grants.flatMap(({ ids }) => ids.map((id) => ({ id, isOfEarlierRound: false })));
  }
  const found = await Promise.all(withSubgraphs(root).map((snapshot) => dependenciesOf(checkpointer, snapshot)));
  return found.flat();
}

/** Reads the checkpoints of one graph, from the newest back to the input of the run. */
async function dependenciesOf(checkpointer: BaseCheckpointSaver, snapshot: StateSnapshot): Promise<Dependency[]> {
  const dependencies: Dependency[] = [];
  const laterNodes = new Set(snapshot.tasks.map(({ name }) => name));
  let checkpoint = await checkpointer.getTuple(snapshot.config);
  for (let age = 0; checkpoint; age++) {
    const writes = checkpoint.pendingWrites ?? [];
    const grants = writes.filter(([, name]) => name === channel).map(([, , grant]) => grant as Grant);
    for (const { ids, taskId, node, isForTools } of grants) {
      if ((isForTools && age > 1) || hasEndedItsBranch(checkpoint, taskId)) continue;
      const isOfEarlierRound = !isForTools && age > 0 && laterNodes.has(node);
      dependencies.push(...ids.map((id) => ({ id, isOfEarlierRound })));
    }
    for (const { node } of grants) laterNodes.add(node);
    if (checkpoint.metadata?.source === "input" || !checkpoint.parentConfig) break;
    checkpoint = await checkpointer.getTuple(checkpoint.parentConfig);
  }
  return dependencies;
}

/** Whether the task has finished and started no other node, so that nothing depends on it. */
function hasEndedItsBranch({ pendingWrites = [] }: CheckpointTuple, taskId: string): boolean {
  const channels = pendingWrites.filter(([task]) => task === taskId).map(([, name]) => name);
  const hasFinished = channels.some((name) => !unfinishedChannels.includes(name));
  return hasFinished && !channels.some((name) => triggerChannels.test(name));
}

/** The snapshot and those of its running subgraphs, the outer ones first. */
function withSubgraphs(snapshot: StateSnapshot): StateSnapshot[] {
  const children = snapshot.tasks.flatMap(({ state }) => (state && "tasks" in state ? withSubgraphs(state) : []));
  return [snapshot, ...children];
}

function unsavedGrants(graph: object, { config }: StateSnapshot): Grant[] {
  const threads = unsaved.get(graph) ?? new Map<string, Grant[]>();
  unsaved.set(graph, threads);
  const thread = String(config.configurable?.["thread_id"]);
  const grants = threads.get(thread) ?? [];
  threads.set(thread, grants);
  return grants;
}
