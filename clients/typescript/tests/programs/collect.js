// Asks, and then collects once with each key: collect.js KEY,KEY. An empty key stands for none.
import { ApprovalsClient, gate } from "approvals-client";

const { id } = await gate.ask("Deploy", { approvers: ["group:ops"] });
const results = [];
for (const key of process.argv[2].split(",")) {
  results.push(await new ApprovalsClient().collect(id, key || undefined).then(() => "collected", ({ code }) => code));
}
console.log(`Results: ${results}.`);
