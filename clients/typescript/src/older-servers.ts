// Starting and withdrawing with older servers. Before 0.7.0, every `start` uses up the approval. Before 0.6.0, there is neither `start` nor
// a reason code.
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

/** Only a node that can start an approval without using it up counts attempts. */
export function isFromOlderNode({ attempts }: Approval): boolean {
  return attempts === undefined;
}

/** Whether the node cannot start an approval without using it up. */
export function lacksUnclaimedStart(failure: ApprovalsError): boolean {
  return lacksStart(failure) || (failure.code === "invalid-request" && failure.problem?.errors?.["claim"] !== undefined);
}

/**
 * Replaces one start that does not use up the approval at `path`.
 *
 * @param claim Uses up the approval. Only a request in a concurrency group has it, because nothing else stops the older requests.
 */
export async function claimOrCheck(
  exchange: Exchange,
  path: string,
  claim: (() => Promise<Approval>) | undefined,
  signal: AbortSignal | undefined,
): Promise<Approval> {
  try {
    if (claim) return await claim();
  } catch (failure) {
    // A replayed step checks the approval that it has started.
    if (!(failure instanceof ApprovalsError) || failure.code !== "already-collected") throw failure;
  }
  return check(exchange, path, signal);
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
