export { ApprovalsClient, type StartOptions } from "./client.js";
export type * from "./contracts.js";
export { ApprovalsError, NotApproved, Rejected } from "./errors.js";
export type { ApprovalsClientOptions } from "./exchange.js";
export { type AskOptions, Gate, gate } from "./gate.js";
export { type KeySet, Receipt, ReceiptError } from "./receipt.js";
