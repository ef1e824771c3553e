// Pays a refund after it was approved: refund.js AMOUNT.
import { gate } from "approvals-client";

const refund = gate.approved("Refund {amount}", { approvers: ["group:ops"] }, ({ amount }) => console.log(`paid ${amount}`));
await refund({ amount: Number(process.argv[2]) });
