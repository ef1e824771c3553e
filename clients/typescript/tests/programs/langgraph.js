// Three refunds, each with an interrupt, in a thread whose checkpoints are kept in a file.
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { deserialize, serialize } from "node:v8";
import { Annotation, END, interrupt, MemorySaver, Send, START, StateGraph } from "@langchain/langgraph";
import { runApproved } from "approvals-client/langgraph";

const file = process.argv[2];

class FileSaver extends MemorySaver {
  constructor() {
    super();
    if (existsSync(file)) Object.assign(this, deserialize(readFileSync(file)));
  }

  async put(...checkpoint) {
    const config = await super.put(...checkpoint);
    this.save();
    return config;
  }

  async putWrites(...writes) {
    await super.putWrites(...writes);
    this.save();
  }

  save() {
    writeFileSync(`${file}.new`, serialize({ storage: this.storage, writes: this.writes }));
    renameSync(`${file}.new`, file);
  }
}

const State = Annotation.Root({ amounts: Annotation(), results: Annotation({ reducer: (earlier, more) => [...earlier, ...more], default: () => [] }) });
const graph = new StateGraph(State)
  .addNode("refund", ({ amount }) => {
    const { approved, reason, advice } = interrupt({ title: `Refund ${amount} EUR`, context: { amount } });
    return { results: [approved ? `Refunded ${amount} EUR.` : `Rejected: ${advice ?? reason}`] };
  })
  .addConditionalEdges(START, ({ amounts }) => amounts.map((amount) => new Send("refund", { amount })))
  .addEdge("refund", END)
  .compile({ checkpointer: new FileSaver() });

const { results } = await runApproved(graph, { amounts: [5, 5000, 7] }, { configurable: { thread_id: "customer 4711" } }, { approvers: ["group:ops"] });
console.log(results.join("\n"));
