import { areGiven, Checkout, invalid, readAuthor, type SourceOptions } from "./checkout.js";
import type { Approval, CreateApproval, Source } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import type { Exchange, Sending } from "./exchange.js";
import { findWorkTree } from "./git.js";
import { namesGroup } from "./groups.js";
import type { Secrets } from "./secrets.js";
import { logChanges, readBaseline, readSource, withSource } from "./source.js";
import { isSet } from "./starter-variables.js";
import { areFactsOff, type Create, holderOfKey, type RunStarters } from "./starters.js";
import { environment } from "./step.js";

export interface FactTerms extends SourceOptions {
  starters: RunStarters;
  secrets: () => Secrets;
}

const platforms = ["CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "JENKINS_URL"];

/**
 * Adds the facts of a CI run to a request: its starters, source and link. The request's own fields take precedence.
 * No fact is part of an idempotency key. A request that another run or another version has created with other facts is resumed.
 */
export class RunFacts {
  readonly request: CreateApproval;
  private readonly exchange: Exchange;
  private readonly terms: FactTerms;
  private readonly reportsSource: boolean;
  /** Found once, because the program can change its working directory while it waits. */
  private checkout: Checkout | undefined;
  private source: Source | undefined;

  constructor(exchange: Exchange, request: CreateApproval, terms: FactTerms) {
    this.exchange = exchange;
    this.request = request;
    this.terms = terms;
    const lacksSource = namesGroup(request) && !request.source;
    if (areGiven(terms) && !lacksSource) throw invalid("paths and revision need service or concurrency, and no source.");
    const isWanted = areGiven(terms) || isReportingJob();
    this.reportsSource = lacksSource && isWanted && !areFactsOff();
  }

  async create(key: string, create: Create, sending: Sending): Promise<Approval> {
    if (this.reportsSource) {
      this.checkout ??= new Checkout(await findWorkTree(), this.terms);
      this.source ??= await readSource(this.checkout, this.terms.secrets(), () => readBaseline(this.exchange, this.request, sending));
    }
    const withCommits: Create = (body, next) => this.createWithSource(body, next, create);
    return this.terms.starters.create(this.request, key, (body, next) => createWithLink(body, next, withCommits), readAuthor);
  }

  /** The next request gets a current baseline. */
  forgetSource(): void {
    this.source = undefined;
  }

  async logChanges(asked: Approval): Promise<void> {
    if (this.reportsSource || isReportingJob()) await logChanges(this.exchange, asked);
  }

  /** Throws unless the job still ships the commit that approvers see. A source that the caller has given is not compared. */
  verifyCheckout({ source }: Approval): void {
    if (source) this.checkout?.verify(source);
  }

  /** A refused source never fails a request. */
  private async createWithSource(request: CreateApproval, key: string, create: Create): Promise<Approval> {
    let { source } = this;
    while (source) {
      try {
        return await create(withSource(request, source), key);
      } catch (refusal) {
        if (!(refusal instanceof ApprovalsError) || (refusal.status !== 413 && !names(refusal, "source"))) throw refusal;
      }
      // The commits alone still keep an old build from starting.
      const { paths, comparisons, ...plain }: Source = source;
      source = (paths ?? comparisons) ? plain : undefined;
    }
    return create(request, key);
  }
}

/** Outside CI, a program's own checkout is not what it ships. */
function isReportingJob(): boolean {
  return platforms.some(isSet) && !areFactsOff();
}

/** The page of the run at its CI platform. */
export function linkOfRun(): string | undefined {
  if (!isReportingJob()) return undefined;
  const link = linkTemplate().replace(/\{(\w+)\}/g, (_, name: string) => environment(name) ?? "");
  return /^https?:\/\/[^\s@]+$/.test(link) ? link : undefined;
}

function linkTemplate(): string {
  if (isSet("GITHUB_ACTIONS")) return "{GITHUB_SERVER_URL}/{GITHUB_REPOSITORY}/actions/runs/{GITHUB_RUN_ID}";
  if (isSet("GITLAB_CI")) return "{CI_PIPELINE_URL}";
  if (isSet("TF_BUILD")) return "{SYSTEM_COLLECTIONURI}{SYSTEM_TEAMPROJECTID}/_build/results?buildId={BUILD_BUILDID}";
  return isSet("JENKINS_URL") ? "{BUILD_URL}" : "";
}

async function createWithLink(request: CreateApproval, key: string, create: Create): Promise<Approval> {
  if (request.link) return create(request, key);
  let own = linkOfRun();
  let link = own;
  while (true) {
    try {
      return await create(link ? { ...request, link } : request, key);
    } catch (refusal) {
      if (!(refusal instanceof ApprovalsError)) throw refusal;
      if (link && names(refusal, "link")) {
        own = link = undefined;
        continue;
      }
      const earlier = holderOfKey(refusal);
      const earlierLink = earlier?.link ?? undefined;
      if (earlier === null || earlierLink === link) throw refusal;
      if (earlier.effectiveStatus === "expired") {
        // The new request must link to this run.
        key += "+";
        link = own;
        continue;
      }
      if (link !== own) throw refusal;
      link = earlierLink;
    }
  }
}

function names({ code, problem }: ApprovalsError, field: string): boolean {
  return code === "invalid-request" && Object.keys(problem?.errors ?? {}).some((name) => name.split(".")[0] === field);
}
