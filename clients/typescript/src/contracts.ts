/** A `user:`, `group:` or `service:` with its name. */
export type Principal = string;

/** Any value that JSON can hold. A `bigint` is sent with all its digits. */
export type Json = string | number | bigint | boolean | null | readonly Json[] | { readonly [name: string]: Json | undefined };

export type ApprovalStatus = "pending" | "approved" | "rejected" | "cancelled";

/** What holds now. An action may run only while this is `approved`. */
export type EffectiveStatus = ApprovalStatus | "expired" | "revoked";

/** The votes that a rule still needs. */
export interface Need {
  /** Empty if any approver can vote. */
  from: Principal[];
  missing: number;
  approved: number;
}

/** A freeze or a start time that delays a request. */
export interface Hold {
  kind: "freeze" | "start-time";
  reason: string | null;
  /** null if the hold lasts until an operator lifts the freeze. */
  until: string | null;
  /** Whether the request has its approvals. */
  ready: boolean;
}

export type Priority = "low" | "normal" | "high" | "critical";

export type TimeoutAction = "approve" | "reject" | "escalate";

/** At least `min` of these principals. */
export interface Rule {
  from: Principal[];
  min: number;
}

export interface Stage {
  name?: string | null | undefined;
  rules: Rule[];
  /** The stage is skipped if this condition is false. */
  when?: Json | undefined;
  /** If true, no auto-approval, allowance, timeout or escalation can take the place of the stage's approvers. */
  mandatory?: boolean | undefined;
  /** From a named policy: sets of rules, of which one completes the stage. `rules` then has the rules of all sets. */
  anyOf?: Rule[][] | undefined;
  /** From a named policy: an approving vote counts toward every rule that names the voter. */
  shareVotes?: boolean | undefined;
  /** From a named policy: the deadline restarts with this many milliseconds when the stage opens. */
  timeoutMs?: number | undefined;
}

/** A value that people fill in when they approve. */
export interface InputDefinition {
  name: string;
  label?: string | null | undefined;
  type?: "string" | "number" | "boolean" | "choice" | undefined;
  pattern?: string | null | undefined;
  choices?: string[] | null | undefined;
  required?: boolean | undefined;
}

/** What people see first of the context. */
export interface Highlight {
  label?: string | null | undefined;
  kind?: "text" | "number" | "money" | "date" | "duration" | "command" | "message" | "diff" | "link" | undefined;
  /** A JSON Pointer into the context. */
  path?: string | null | undefined;
  before?: string | null | undefined;
  after?: string | null | undefined;
  currency?: string | null | undefined;
}

/** What a request deploys, and where. An erasure keeps these values. */
export interface Deployment {
  service: string;
  environment: string;
  /** The `concurrency` of a request that has a `service`. */
  instance: string | null;
  /** null if the requester reported no source. */
  commit: string | null;
}

/** The body of `POST /api/approvals`. Durations are milliseconds. */
export interface CreateApproval {
  /** What is asked, on one line of at most 200 characters. It is required unless the request has a `service`. */
  title?: string | undefined;
  /** What approvers need to know, in Markdown. */
  description?: string | undefined;
  /** The facts to decide on. */
  context?: Readonly<Record<string, unknown>> | undefined;
  /** The named policy to ask under. It says who decides and when. */
  policy?: string | undefined;
  approvers?: readonly Principal[] | undefined;
  requireMinApprovers?: number | undefined;
  requireMinRejections?: number | undefined;
  stages?: readonly Stage[] | undefined;
  allowSelfApproval?: boolean | undefined;
  requireComment?: boolean | undefined;
  /** How long people have to decide; null: for ever. */
  timeoutMs?: number | null | undefined;
  /** How long you wait for the decision. The request ends then, even if people had more time. */
  waitsForMs?: number | null | undefined;
  timeoutAction?: TimeoutAction | undefined;
  escalation?: readonly { afterMs: number; to: readonly Principal[] }[] | undefined;
  remindBeforeMs?: readonly number[] | undefined;
  autoApprove?: Json | undefined;
  /** The first rule that matches rejects the request with its reason. */
  autoReject?: readonly { when: Json; reason: string }[] | undefined;
  inputs?: readonly InputDefinition[] | undefined;
  priority?: Priority | undefined;
  /** The person who started the run, as `user:NAME`. They do not vote. */
  initiator?: Principal | undefined;
  /** Up to ten more `user:` names that cannot vote, such as the user who started a re-run. */
  alsoStartedBy?: readonly Principal[] | undefined;
  /** The service to deploy. It needs a policy with an environment, in which the service's deployments start in order. */
  service?: string | undefined;
  /** A newer request with the same text replaces a pending one. With `service`, it names an instance, such as a region. */
  concurrency?: string | undefined;
  /** The commits that ship. Approvers are warned if they go back in the concurrency group. */
  source?: Source | undefined;
  /** Whether the request deploys an older commit on purpose. */
  rollback?: boolean | undefined;
  /** How long an approval counts; absent: for ever. */
  validForMs?: number | null | undefined;
  /** The start time, with an offset, such as `date.toISOString()`. */
  notBefore?: string | undefined;
  highlights?: readonly Highlight[] | undefined;
  link?: string | undefined;
  workflowId?: string | undefined;
  jobId?: string | undefined;
  tags?: Readonly<Record<string, string>> | undefined;
  notifyUsers?: readonly string[] | undefined;
  notifyChannels?: readonly string[] | undefined;
  callback?: string | undefined;
}

/** The commits that a request ships, as its requester reports them. They are not part of the context or its hash. */
export interface Source {
  /** The URL of the Git remote. */
  repository?: string | null | undefined;
  ref?: string | null | undefined;
  /** The commit and up to 29 first-parent ancestors, newest first. An item of a list has only the first commit. */
  commits: readonly SourceCommit[];
  /** How many files a person has changed since the commit. With any, the request does not pass `promoteFrom`. */
  uncommittedCount?: number | null | undefined;
  /** The files or folders that ship, from the repository's root. */
  paths?: readonly string[] | null | undefined;
  /** Omitted in an item of a list, and if the client could not compare. */
  comparisons?: readonly Comparison[] | null | undefined;
}

/** How Git compares a request's commit with a commit of the baseline. */
export interface Comparison {
  with: string;
  /** `same` if the trees are equal. Otherwise, ancestry decides. */
  relation: "same" | "ahead" | "behind" | "diverged";
  added: ComparisonSide;
  removed: ComparisonSide;
}

/** The commits that only one side of a comparison has, without merges. */
export interface ComparisonSide {
  count: number;
  /** Omitted unless the source has paths. */
  countInPaths?: number | undefined;
  /** At most 100, newest first. With paths, only those that touch them. */
  commits: readonly SourceCommit[];
}

export type ChangeMark = "rollback" | "goes-back" | "lacks-live-commits";

export interface SourceCommit {
  /** The full hash. */
  id: string;
  subject?: string | null | undefined;
  /** The committer time, with an offset. */
  at: string;
}

/** The part of a reason that programs can rely on. */
export type ReasonCode = "changes-requested" | "frozen" | "withdrawn" | (string & {});

/** New values by JSON Pointer into the context, such as `{ "/toolCall/arguments/amount": 200 }`. */
export type Suggestion = Readonly<Record<string, string | number | boolean>>;

/** The optional parts of a rejecting vote. */
export interface RejectOptions {
  comment?: string;
  revision?: number;
  /** Asks the requester for a changed request. The vote is refused unless it ends the request. */
  changesRequested?: boolean;
  /** Implies `changesRequested`. */
  suggestion?: Suggestion;
}

export interface Decision {
  outcome: Exclude<ApprovalStatus, "pending">;
  /** `timeout` is a rejection that nobody made. */
  cause: "votes" | "timeout" | "auto" | "cancel" | "override" | "unreachable" | "allowance" | "superseded" | (string & {});
  by: Principal[];
  reason: string | null;
  /**
   * `changes-requested`: an approver asks for a changed request. `frozen`: rejected because of a hold. `withdrawn`: cancelled by the
   * client that waited.
   */
  reasonCode?: ReasonCode | null;
  /** The values that an approver suggests. They are not approved. To use them, create a new request. */
  suggestion?: Suggestion;
  /** What the deciding voter filled in. */
  inputs: Record<string, unknown> | null;
  at: string;
  /** The id of the newer request that replaced this one. */
  supersededBy?: string | null;
  /** The earlier approval that allows this one, with the cause `allowance`. */
  allowance?: string | null;
}

/** The sign-in with which a person voted. */
export interface VoteSignIn {
  method: "password" | "passkey" | "sso" | (string & {});
  at: string;
}

export interface Vote {
  by: Principal;
  onBehalfOf: Principal | null;
  /** The operator who saw the link that reset the voter's password after the request was created. */
  resetBy?: Principal;
  signIn?: VoteSignIn | null;
  verdict: "approve" | "reject";
  reason: string | null;
  comment: string | null;
  inputs: Record<string, unknown> | null;
  stage: number;
  channel: string;
  at: string;
}

/** The CI job or pod that created a request, as the server verified it from the platform's OpenID token. */
export interface Workload {
  issuer: string;
  /** The token's claims, except `aud`, `jti` and the times. */
  claims: Record<string, unknown>;
}

/** The people whom the starters of a request exclude from voting. */
export interface Starters {
  excluded: Principal[];
  /** The names that match no known person. */
  unmatched: Principal[];
  /** The sentence that approvers read. */
  summary: string;
}

/** The body of `POST /api/approvals/{id}/result`. */
export interface ResultReport {
  outcome: "succeeded" | "failed";
  exitCode?: number | undefined;
  /** At most 2,000 characters. Everyone who can read the approval sees the message, so do not send logs. */
  message?: string | undefined;
  /** The http or https URL of the run or its log. */
  link?: string | undefined;
}

/** What happened when the approved action ran, according to the requester. */
export interface ReportedResult {
  outcome: ResultReport["outcome"];
  exitCode: number | null;
  message: string | null;
  link: string | null;
  at: string;
}

/** Times are RFC 3339 in UTC. */
export interface Approval {
  id: string;
  /** Counts the events of the approval. */
  version: number;
  /** The version at which the open stage opened. */
  revision: number;
  /** The decision, which never changes. Call `start` before acting. */
  status: ApprovalStatus;
  /** What held when the server responded. */
  effectiveStatus?: EffectiveStatus;
  title: string;
  description: string | null;
  context: Record<string, unknown> | null;
  contextHash: string;
  policy: { name: string; version: number } | null;
  requester: Principal;
  initiator: Principal | null;
  /** Other names that cannot vote. */
  alsoStartedBy?: Principal[];
  /** null unless a service's request names starters. */
  starters?: Starters | null;
  /** null unless the requester authenticated with a workload token. */
  workload?: Workload | null;
  /** Omitted if the requester reported none. */
  source?: Source | null;
  rollback?: boolean;
  /** The name to show to people: the title, the service and the commit's subject. Absent if it equals the title. */
  displayName?: string;
  changeMark?: ChangeMark;
  approvers: Principal[];
  stages: Stage[];
  stage: number;
  /** With `needs`, the stage is complete as soon as one of these sets of rules is met. */
  progress: { approved: number; required: number; waitingOn: Principal[]; needs?: Need[][] | null } | null;
  votes: Vote[];
  comments: { by: Principal; text: string; at: string }[];
  priority: Priority;
  deadline: string | null;
  decision: Decision | null;
  /** Until when an approval counts; null: for ever. */
  validUntil: string | null;
  /** When the requester started the action. */
  collectedAt?: string | null;
  /** When an incomplete restore may have lost the use or revocation of this approval. Omitted if there was none. */
  restoredAt?: string;
  /** While the request is pending, the values that an approving vote has fixed. */
  fixedInputs?: Record<string, unknown>;
  hold?: Hold | null;
  /** Present only while a freeze keeps anything from starting under this approval, even after its use. */
  startHold?: Hold;
  notBefore?: string | null;
  /** Present only if the approval was revoked. `status` stays `approved`. */
  revoked?: { by: Principal; reason: string | null; reasonCode?: ReasonCode; at: string };
  /** The latest result; null until the requester calls `reportResult`. */
  result?: ReportedResult | null;
  /** How many attempts have started. */
  attempts?: number;
  /** True if another attempt has started since `result`. */
  retrying?: boolean;
  /** null: the policy offers none. */
  allowance: Allowance | null;
  workflowId: string | null;
  jobId: string | null;
  tags: Record<string, string>;
  link: string | null;
  createdAt: string;
  updatedAt: string;
  concurrency: string | null;
  /** null if the request is no deployment. */
  deployment?: Deployment | null;
  /** The newer request of the concurrency group that has started, so that this one cannot. */
  supersededBy?: string;
  /** The request whose run holds the concurrency group, so that a start waits. */
  running?: string;
  /** The end of the start window that begins at `notBefore`. */
  windowEnd?: string;
  highlights: Highlight[];
  /** Omitted if there are no conditional stages, and in lists. */
  routing?: StageRouting[];
  skippedStages?: SkippedStage[];
  /** The reasons of the rejection rules that could not be evaluated. */
  unchecked?: string[];
  requireMinRejections: number;
  allowSelfApproval: boolean;
  requireComment: boolean;
  delegations: { from: Principal; to: Principal; reason: string | null; at: string }[];
  inputs: InputDefinition[];
  timeoutMs: number | null;
  timeoutAction: TimeoutAction;
  escalation: { afterMs: number; to: Principal[] }[];
  escalationLevel: number;
  validForMs: number | null;
  /** The audiences for which the approval was exchanged for a token. */
  redeemed: string[];
  /** In lists only: the context is null because it is large. */
  contextOmitted?: boolean;
  /** In lists only: the texts of votes and delegations are null because they are large. */
  remarksOmitted?: boolean;
}

/** Whether a conditional stage applies to a request, and why. */
export interface StageRouting {
  index: number;
  name: string | null;
  applies: boolean;
  explanation: string;
}

/** A stage that applied, but that its own approvers did not complete because something else took their place. */
export interface SkippedStage {
  index: number;
  name: string | null;
  cause: "auto-approve" | "auto-reject" | "allowance" | "timeout" | "override" | "escalation";
  explanation: string;
}

/** What would happen if a request were created now. */
export interface Preview {
  status: ApprovalStatus;
  cause: Decision["cause"] | null;
  reason: string | null;
  stages: Stage[];
  policy: Approval["policy"];
  routing?: StageRouting[];
  skippedStages?: SkippedStage[];
  unchecked?: string[];
  starters?: Starters;
}

/** What a policy lets people allow when they approve, and after the decision what they allowed for later requests like this one. */
export interface Allowance {
  /** JSON Pointers into the context; a later request has to have the same values there. */
  sameAs: string[];
  uses: number;
  forMs: number;
  used: number;
  /** When it ends; null while nothing is allowed. */
  until: string | null;
}

/** The allowance that an approving vote grants. Neither value may exceed the policy's offer. */
export interface AllowanceGrant {
  /** The number of later requests to approve. */
  uses: number;
  /** The time from the decision until the allowance expires. */
  forMs: number;
}

/** An active allowance. */
export interface GrantedAllowance {
  /** The approval that granted the allowance. */
  approvalId: string;
  /** The approvers who granted the allowance. */
  by: Principal[];
  requester: Principal;
  workflowId: string | null;
  sameAs: string[];
  uses: number;
  used: number;
  until: string;
}

/** One event of the audit chain. */
export interface AuditEntry {
  version: number;
  type: string;
  at: string;
  actor: Principal | null;
  channel: string | null;
  data: unknown;
  payload: string | null;
  record: string;
  prevHash: string;
  hash: string;
}

/** A vote of `batch`. `reason` is required with `reject`. */
export interface BatchDecision {
  id: string;
  verdict: "approve" | "reject";
  reason?: string | undefined;
  comment?: string | undefined;
  revision?: number | undefined;
}

export interface BatchResult {
  id: string;
  status: number;
  approval: Approval | null;
  problem: Problem | null;
}

/** RFC 9457, with the stable `code` of the service. */
export interface Problem {
  title?: string;
  detail?: string;
  code?: string;
  errors?: Record<string, string[]>;
  [field: string]: unknown;
}

/** What has changed, to be read again. */
export interface ApprovalChange {
  /** Continue after this with `changes({ since })`. */
  position: number;
  id: string | null;
  version: number | null;
  /** Such as `requested`, `vote-cast`, `decided`. */
  events: string[];
  /** Changes were missed: read everything again. */
  isReset: boolean;
}

export interface PendingQuery {
  /** Only what waits for my vote. */
  mine?: boolean | undefined;
  q?: string | undefined;
  priority?: Priority | undefined;
  workflowId?: string | undefined;
  requester?: Principal | undefined;
  /** `key:value` */
  tag?: string | undefined;
  /** The service that a deployment names. */
  service?: string | undefined;
  /** The environment of the request's policy. */
  environment?: string | undefined;
  sort?: "deadline" | "created" | "priority" | undefined;
}

export interface HistoryQuery {
  status?: ApprovalStatus | undefined;
  effectiveStatus?: EffectiveStatus | undefined;
  /** True for only automatic approvals, and false for all other requests. */
  automatic?: boolean | undefined;
  /** The service that a deployment names. */
  service?: string | undefined;
  /** The environment of the request's policy. */
  environment?: string | undefined;
  /** What the latest attempt has reported. */
  result?: "succeeded" | "failed" | "none" | undefined;
  /** RFC 3339, inclusive. */
  from?: string | undefined;
  /** RFC 3339, exclusive. */
  to?: string | undefined;
  requester?: Principal | undefined;
  approver?: Principal | undefined;
  workflowId?: string | undefined;
  tag?: string | undefined;
  priority?: Priority | undefined;
  q?: string | undefined;
}

export interface StatisticsQuery extends Pick<HistoryQuery, "from" | "to" | "automatic" | "service" | "environment"> {
  /** The name of a policy. */
  policy?: string | undefined;
}

export interface Durations {
  average: number;
  p50: number;
  p95: number;
}

/** Figures about one service in one environment. The requests of one run count once. */
export interface DeploymentStatistics {
  service: string;
  environment: string;
  runs: number;
  failed: number;
  rollbacks: number;
  timeToDecisionMs: Durations;
}

/** Figures about the requests that were created in a period. */
export interface Statistics {
  total: number;
  /** The number of revoked approvals. */
  revoked?: number;
  byOutcome: Record<string, number>;
  byCause: Record<string, number>;
  timeToDecisionMs: Durations;
  timeoutRate: number;
  escalationRate: number;
  activeApprovers: number;
  perWorkflow: Record<string, unknown>[];
  perPolicy?: Record<string, unknown>[];
  perDeployment?: DeploymentStatistics[];
  perApprover: Record<string, unknown>[];
}
