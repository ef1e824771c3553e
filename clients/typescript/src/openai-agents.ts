import { type Agent, type AgentInputItem, type CallModelInputFilter, run, type RunResult, RunState } from "@openai/agents";
import { aboutCall, confirm, decide, type RunOptions as Questions, together } from "./run-options.js";
import { type RunStore, Stops } from "./run-store.js";

export type { ToolCall } from "./run-options.js";
export type { RunStore } from "./run-store.js";

/** Fields for all questions, such as `policy` or `approvers`, and how to run. */
export interface RunOptions<TContext = undefined> extends Questions {
  /** Keeps the run while people decide: the path of a file, or a store. Absent: a run that is killed has to begin anew, and asks anew. */
  state?: string | RunStore | undefined;
  /** For every `run` of the SDK. */
  run?: { context?: TContext; maxTurns?: number | null } | undefined;
}

/**
 * Runs an agent, asks people about all calls of tools with `needsApproval` at once, and goes on with their decisions. The model is told the reason of a rejection.
 * Called again with the same state after the process was killed, it goes on with the same questions.
 *
 * @param input For a new run. One that was killed goes on from its state instead.
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- The context and output of any agent.
export async function runApproved<TAgent extends Agent<any, any>, TContext = undefined>(
  agent: TAgent, input: string | AgentInputItem[], options: RunOptions<TContext> = {},
): Promise<RunResult<TContext, TAgent>> {
  const { state: place, run: settings = {}, ...questions } = options;
  const stops = new Stops<string>(place);
  const signal = options.signal ? { signal: options.signal } : {};
  /** Goes on with a state, and keeps it before each call of the model, when it has the results of the tools. */
  const resume = (state: RunState<TContext, TAgent>) => {
    // Because a provider runs its own tools within the call of the model, we keep no state that approves one.
    const isHosted = state.getInterruptions().some(({ rawItem }) => rawItem.type === "hosted_tool_call");
    const callModelInputFilter: CallModelInputFilter = async ({ modelData }) => {
      if (!isHosted) await stops.keep(state.toString());
      return modelData;
    };
    return run<TAgent, TContext>(agent, state, { callModelInputFilter, ...settings, ...signal });
  };
  const last = await stops.last();
  const saved = last && (await RunState.fromString<TContext, TAgent>(agent, last.state));
  let stop = saved?.getInterruptions().length ? last : undefined;
  let result = await (saved ? resume(saved) : run<TAgent, TContext>(agent, input, { ...settings, ...signal }));
  while (result.interruptions.length > 0) {
    stop ??= await stops.keep(result.state.toString());
    const { id } = stop;
    const { interruptions } = result;
    const decided = await together(interruptions, options.signal, (item, signal, index) => {
      const call = { name: item.name ?? item.rawItem.type, arguments: argumentsOf(item.arguments) ?? item.rawItem };
      return decide(["openai-agents", id, `${index}`], aboutCall(call, questions), { ...questions, signal });
    });
    const decisions = await stops.spend(stop, () => confirm(decided, questions));
    for (const [index, item] of interruptions.entries()) {
      const { approved, reason, advice } = decisions[index]!;
      if (approved) result.state.approve(item);
      else result.state.reject(item, { message: `Rejected: ${advice ?? reason}` });
    }
    stop = undefined;
    result = await resume(result.state);
  }
  await stops.end();
  return result;
}

/** Models write the arguments as JSON, and sometimes wrongly. People then see the text. */
function argumentsOf(text: string | undefined): unknown {
  try {
    return text === undefined ? undefined : (JSON.parse(text) as unknown);
  } catch {
    return text;
  }
}
