// Asks in the concurrency group GROUP, with SOURCE if that is set: checkout-job.js FOLDER.
import { gate } from "approvals-client";

const { GROUP: group, SOURCE: source } = process.env;
process.chdir(process.argv[2]);
await gate.ask("Deploy", { approvers: ["group:ops"], concurrency: group || undefined, source: source && JSON.parse(source) });
