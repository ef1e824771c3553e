// Reports what a job ships, as the CLI does, and logs the server's view.
import { canonical } from "./canonical-json.js";
import type { Checkout } from "./checkout.js";
import { Comparer, longestList, shortened } from "./comparisons.js";
import { tooLargeError } from "./connection-errors.js";
import type { Approval, CreateApproval, Source } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import type { Exchange, Sending } from "./exchange.js";
import { log } from "./log.js";
import type { Secrets } from "./secrets.js";

interface Content {
  changes?: { summary?: string | null; warning?: string | null; notes?: string[] | null; oldBuild?: boolean } | null;
}

const timeoutMs = 10_000;

export async function readSource(
  checkout: Checkout,
  secrets: Secrets,
  askForBaseline: () => Promise<string[] | undefined>,
): Promise<Source | undefined> {
  const source = checkout.describe(secrets);
  if (!source) return undefined;
  const commit = source.commits[0]!.id;
  const paths = checkout.pathsIn(commit);
  const baseline = await askForBaseline();
  const comparisons = baseline && new Comparer(checkout.git, commit, paths, secrets).compare(baseline);
  return { ...source, ...(paths.length > 0 && { paths }), ...(comparisons && { comparisons }) };
}

/** Undefined after a refusal. If it matters, the create call reports it. */
export async function readBaseline(exchange: Exchange, request: CreateApproval, sending: Sending): Promise<string[] | undefined> {
  const query = new URLSearchParams();
  for (const name of ["policy", "service", "concurrency", "workflowId"] as const) {
    if (request[name]) query.set(name, request[name]);
  }
  try {
    return (await exchange.repeat<{ commits?: string[] } | null>({ path: `/api/baseline?${query.toString()}`, ...sending }))?.commits;
  } catch (failure) {
    if (!(failure instanceof ApprovalsError) || failure.canRetry) throw failure;
    return undefined;
  }
}

/** Shortens the lists of commits until the request fits. */
export function withSource(request: CreateApproval, source: Source): CreateApproval {
  const body = { ...request, source };
  let length = longestList;
  while (length > 0 && tooLargeError(canonical(body))) {
    length = Math.floor(length / 2);
    const commits = source.commits.slice(0, Math.max(length, 1));
    const comparisons = source.comparisons?.map((one) => shortened(one, length));
    body.source = { ...source, commits, ...(comparisons && { comparisons }) };
  }
  return body;
}

/** Copies the server's summary, warning and notes to the job's log, if they can be read. */
export async function logChanges(exchange: Exchange, approval: Approval): Promise<void> {
  const isUnused = ["pending", "approved"].includes(approval.status) && !approval.collectedAt;
  if (!isUnused || !(approval.source ?? approval.rollback)) return;
  const call = { path: `/api/approvals/${approval.id}/content`, signal: AbortSignal.timeout(timeoutMs) };
  const changes = (await exchange.once<Content>(call).catch(() => undefined))?.body?.changes;
  // The refusal that follows explains an old build.
  if (changes?.oldBuild) return;
  if (changes?.summary) log(changes.summary);
  if (changes?.warning) log(`Warning: ${changes.warning}`);
  for (const note of changes?.notes ?? []) log(note);
}
