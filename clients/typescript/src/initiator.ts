import type { Approval, CreateApproval, Principal } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import { environment } from "./step.js";

/** For each CI platform, a variable that identifies it and one that has the user who started the run. */
const sources = [
  ["GITHUB_ACTIONS", "GITHUB_TRIGGERING_ACTOR"],
  ["GITHUB_ACTIONS", "GITHUB_ACTOR"],
  ["GITLAB_CI", "GITLAB_USER_LOGIN"],
  ["TF_BUILD", "BUILD_REQUESTEDFOREMAIL"],
  ["JENKINS_URL", "BUILD_USER_ID"],
] as const;

/** Undefined outside CI, and if `APPROVAL_FACTS` turns the run's facts off. */
export function initiatorOfEnvironment(): Principal | undefined {
  if (["false", "off"].includes(environment("APPROVAL_FACTS")?.trim() ?? "")) return undefined;
  const source = sources.find(([platform, user]) => environment(platform) && environment(user));
  return source && `user:${environment(source[1])}`;
}

/** Creates the request for the user who started the run, who then cannot vote. The request's own initiator takes precedence. */
export async function createWithInitiator(
  request: CreateApproval,
  create: (request: CreateApproval) => Promise<Approval>,
): Promise<Approval> {
  const initiator = initiatorOfEnvironment();
  if (initiator === undefined || request.initiator) return create(request);
  try {
    return await create({ ...request, initiator });
  } catch (refusal) {
    if (!(refusal instanceof ApprovalsError)) throw refusal;
    if (refusal.code !== "idempotency-key-reused" && refusal.problem?.errors?.["initiator"] === undefined) throw refusal;
    // A resumed request keeps the initiator of its first run, and a user with their own token is always the initiator.
    const earlier = refusal.approval?.initiator;
    return create(earlier ? { ...request, initiator: earlier } : request);
  }
}
