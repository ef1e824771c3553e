import type { Approval, CreateApproval, Principal } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import { log } from "./log.js";
import { authorOf, distinct, includes, readRun } from "./starter-variables.js";
import { environment } from "./step.js";

export type Create = (request: CreateApproval, key: string) => Promise<Approval>;

export function areFactsOff(): boolean {
  return ["false", "off"].includes(environment("APPROVAL_FACTS")?.trim() ?? "");
}

/** Adds the users who started a CI run to requests, so that they cannot vote. Remembers what the server refuses. */
export class RunStarters {
  private acceptsInitiator = true;
  private acceptsOthers = true;

  /** Creates or resumes a request. Warns about names that it lacks. */
  async create(request: CreateApproval, key: string, create: Create, readAuthor: () => Promise<string>): Promise<Approval> {
    const run = readRun();
    const initiator = run.names[0];
    const needsAuthor = run.isAutomatic || (run.lacksStarter && !request.initiator);
    // Anyone can write the author's name, so it is never the initiator.
    const names = needsAuthor ? distinct([...run.names, ...authorOf(await readAuthor())]) : run.names;
    if (names.length === 0) return create(request, key);
    while (true) {
      const body = this.add(request, initiator, names);
      try {
        const approval = await create(body, key);
        warn("The server refused alsoStartedBy", names, body);
        return approval;
      } catch (refusal) {
        if (!(refusal instanceof ApprovalsError)) throw refusal;
        const earlier = holderOfKey(refusal);
        if (earlier === null) {
          this.learn(request, refusal);
          if (haveSameStarters(this.add(request, initiator, names), body)) throw refusal;
          continue;
        }
        if (earlier.effectiveStatus === "expired") {
          // The new request must name this run's starters.
          key += "+";
          continue;
        }
        const resumed = await resume(request, body, earlier, (next) => create(next, key));
        if (resumed === undefined) throw refusal;
        warn("An earlier run created the request", names, resumed.body);
        return resumed.approval;
      }
    }
  }

  private add(request: CreateApproval, initiator: Principal | undefined, names: Principal[]): CreateApproval {
    return withStarters(request, this.acceptsInitiator ? initiator : undefined, this.acceptsOthers ? names : []);
  }

  /** An error in a field that the caller has set is the caller's. */
  private learn(request: CreateApproval, refusal: ApprovalsError): void {
    if (refusal.code !== "invalid-request") return;
    const fields = Object.keys(refusal.problem?.errors ?? {}).map((name) => name.split("[")[0]);
    // A user with their own token is always the initiator.
    if (fields.includes("initiator") && !request.initiator) this.acceptsInitiator = false;
    if (fields.includes("alsoStartedBy") && !request.alsoStartedBy?.length) this.acceptsOthers = false;
  }
}

export function holderOfKey({ code, approval }: ApprovalsError): Approval | null {
  return code === "idempotency-key-reused" ? approval : null;
}

/**
 * Repeats the body of the first run. The server may show another name than the initiator that it got.
 *
 * @returns Undefined if more than the starters differ.
 */
async function resume(
  request: CreateApproval,
  refused: CreateApproval,
  earlier: Approval,
  create: (request: CreateApproval) => Promise<Approval>,
): Promise<{ approval: Approval; body: CreateApproval } | undefined> {
  const tried = [refused];
  for (const initiator of [refused.initiator, earlier.initiator ?? undefined]) {
    const body = withStarters(request, initiator, earlier.alsoStartedBy ?? []);
    if (tried.some((other) => haveSameStarters(other, body))) continue;
    tried.push(body);
    try {
      return { approval: await create(body), body };
    } catch (refusal) {
      if (!(refusal instanceof ApprovalsError) || ![400, 403, 422].includes(refusal.status ?? 0)) throw refusal;
    }
  }
  return undefined;
}

/** The request's own names take precedence. */
function withStarters(request: CreateApproval, initiator: Principal | undefined, others: Principal[]): CreateApproval {
  const body = { ...request };
  if (initiator !== undefined) body.initiator ??= initiator;
  const added = missing(others, body);
  if (added.length > 0) body.alsoStartedBy = [...(body.alsoStartedBy ?? []), ...added];
  return body;
}

function haveSameStarters(first: CreateApproval, second: CreateApproval): boolean {
  return first.initiator === second.initiator && JSON.stringify(first.alsoStartedBy) === JSON.stringify(second.alsoStartedBy);
}

function missing(names: Principal[], body: CreateApproval): Principal[] {
  const sent = [body.initiator ?? "", ...(body.alsoStartedBy ?? [])];
  return names.filter((name) => !includes(sent, name));
}

function warn(reason: string, names: Principal[], body: CreateApproval): void {
  const lacking = missing(names, body);
  if (lacking.length > 0) log(`${reason}, so these names are not excluded from voting: ${lacking.join(", ")}.`);
}
