// Asks with a deadline that nobody meets: timeout.js [CONCURRENCY].
import { gate } from "approvals-client";

const options = { approvers: ["group:ops"], timeoutMs: 1000, concurrency: process.argv[2] || undefined };
await gate.ask("Deploy", options).catch(({ approval }) => console.log(`Timed out: ${approval.id}`));
