// Asks, and then calls METHOD (collect or start) once with each key: collect.js KEY,KEY. An empty key stands for none.
import { ApprovalsClient, gate } from "approvals-client";

const { id } = await gate.ask("Deploy", { approvers: ["group:ops"] });
const client = new ApprovalsClient();
const methods = { collect: (key) => client.collect(id, key), start: (idempotencyKey) => client.start(id, { idempotencyKey }) };
const results = [];
for (const key of process.argv[2].split(",")) {
  results.push(await methods[process.env.METHOD](key || undefined).then(() => "collected", ({ code }) => code));
}
console.log(`Results: ${results}.`);
