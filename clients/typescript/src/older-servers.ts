// Starting and withdrawing with a server before 0.6.0, which has neither `start` nor reason codes.
import { check } from "./check.js";
import type { Approval } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import type { Exchange } from "./exchange.js";

/** The reason of a withdrawal. Clients before 0.6.0 send and recognize exactly this sentence. */
export const withdrawalReason = "The program that asked has ended.";

/** Whether a waiting client has withdrawn the request, although the client or the server stored no reason code. */
export function isUncodedWithdrawal({ decision }: Approval): boolean {
  return decision?.reason === withdrawalReason;
}

/** An older node does not know the route. A newer node has a code for an unknown request. */
export function lacksStart(failure: ApprovalsError): boolean {
  return failure.status === 404 && !failure.problem?.code;
}

/** Has the effect and the errors of one `start` call for the approval at `path`. */
export async function collectAndCheck(exchange: Exchange, path: string, key: string, signal: AbortSignal | undefined): Promise<Approval> {
  // The first check keeps a rejection from being collected, which would let a restart ask again.
  await check(exchange, path, signal);
  try {
    await exchange.repeat({ method: "POST", path: `${path}/collect`, key, signal });
  } catch (failure) {
    if (!(failure instanceof ApprovalsError)) throw failure;
    // The second check distinguishes an expiry from a revocation. Servers before 0.1.0 cannot collect.
    if (failure.code !== "expired" && failure.status !== 404) throw failure;
  }
  return check(exchange, path, signal);
}
