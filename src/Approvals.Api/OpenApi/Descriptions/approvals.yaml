ApprovalView:
  description: An approval request with its rules, votes and decision.
  fields:
    id: The unique ID of the request, a version 7 UUID.
    status: >-
      The recorded outcome, or `pending` before the decision. The value stays `approved` after an expiry or revocation. Only a successful
      [`start` call](../reference/starting.md#start-the-action) permits the action.
    effectiveStatus: >-
      The current status, including expiry and revocation. When you retrieve an approval by ID, the value is also `pending` during a freeze,
      and `revoked` if the approval was superseded or erased. A used approval can still be `approved`, so only a successful `start` call
      permits the action.
    decision: >-
      The record of how the request was decided. Null while `status` is `pending`. An approving decision is not enough to act on: only a
      successful `start` call permits the action.
    title: A one-line summary of what needs approval. After an erasure, the title is `(erased)`.
    description: Details for approvers, in Markdown. Null if the request has no description or was erased.
    context: The data that is being approved, as the requester sent it. Null after an erasure, or if `contextOmitted` is true.
    contextHash: >-
      `sha256:` followed by the lowercase hex SHA-256 of the context in canonical JSON (RFC 8785). An omitted context is hashed as `{}`.
    highlights: The context values that approvers see first. Empty if neither the request nor its policy sets any.
    link: The URL of the run that created the request. Null if there is none.
    workflowId: The workflow that the request belongs to, according to the requester. Null if there is none.
    jobId: The job within the workflow, according to the requester. Null if there is none.
    execution: A workflow's report of what it runs under the approval. Absent if there is none, and in lists.
    source: The commits that the request ships, according to the requester. Absent if there are none. Lists have only the first commit.
    rollback: True if the request is a rollback. Absent otherwise.
    displayName: >-
      The name to show to people: the title, the service and the commit's subject, with recognized credentials masked. Absent if it equals the title.
    changeMark: >-
      Marks a rollback, and a request that goes back or lacks live commits. A pending request has the last two marks only in lists.
    tags: String keys and values to search and filter by.
    priority: The urgency of the request, which affects digests and quiet hours.
    requester: &requester The user or service that created the request.
    initiator: >-
      The user who started the run, according to the requester or its workload token. If a user created the request, that user is the
      initiator. Null if the initiator is unknown.
    alsoStartedBy: Other names of people who started the run. They gain no access, and cannot vote unless `allowSelfApproval` is true.
    starters: >-
      The people whom the [initiators](requests.md#initiators) exclude from voting. Null unless a service's request names initiators,
      and for requests created before version 0.5.0.
    workload: The issuer and verified claims of the requester's workload token. Null if the requester used another credential.
    policy: The named policy and version that set the rules. Null if the request has no named policy.
    administration: >-
      True if the server created the request for [two-person administration](../govern/two-person-administration.md). Otherwise absent.
    approvers: The users, groups and services that the rules in `stages` name. Empty if the rules name nobody.
    stages: The stages that apply, in the order in which they open.
    stage: The zero-based index of the open stage in `stages`. After the decision, the index of the last stage that was open.
    progress: The approvals that the open stage has and needs. After the decision, describes the last stage that was open.
    routing: >-
      Explains which stages apply and how their approvers were chosen. Absent if no condition, lookup or fallback is involved, and in lists.
    skippedStages: The stages that applied but were skipped, such as by an override. Absent if there are none, and in lists.
    unchecked: The reasons of the `autoReject` rules that the server could not evaluate. Approvers must check these rules themselves.
    requireMinRejections: The number of rejections, across all stages, that rejects the request.
    requireComment: Whether every vote needs a comment or reason.
    allowSelfApproval: Whether the requester and the people who started the run can vote.
    allowOverride: False if the request was created with a ban on operator overrides. Otherwise absent.
    maxSignInAgeMs: >-
      How recently a person must have signed in to approve, delegate or approve by override, in milliseconds. Absent if there is no limit.
    inputs: The fields that approvers fill in when they approve. The approved values are in `decision.inputs`.
    fixedInputs: >-
      The `number`, `boolean` and `choice` values that a vote or a tool call fixed, by input name. An input that was left empty is null.
      Absent if nothing is fixed, and after the decision.
    votes: The votes from all stages, excluding retracted votes.
    delegations: The delegations of votes, excluding revoked delegations.
    comments: The comments on the request, oldest first. Empty after an erasure, and absent in lists.
    deadline: The time at which `timeoutAction` applies. A decided request keeps its last deadline. Null if there is no deadline.
    timeoutMs: The initial timeout in milliseconds, limited by the request's `waitsForMs`. Null if the request has neither.
    timeoutAction: >-
      The action at the current deadline. The value is `reject` if the configured action cannot apply, such as `approve` while a mandatory
      stage is incomplete.
    escalation: All escalation levels in order, including levels that have already taken effect.
    escalationLevel: The number of escalation levels that have taken effect.
    hold: >-
      The freeze or start time that [delays approval](requests.md#holds). When you retrieve an approved request by ID, the freeze that
      delays its action. Null if there is none.
    startHold: The freeze that prevents any start under this approval, even if the approval was already used. Absent if there is none.
    exemptions: The exemptions from freezes that operators granted, oldest first. Absent if there are none.
    notBefore: The requested start time, until which the request is on hold. Absent if there is none.
    windowEnd: The end of the start window, which is `notBefore` plus `validForMs`. Absent if the request has no start window.
    validForMs: >-
      How long the approval stays valid after the decision, or after `notBefore` if that is set, in milliseconds. Null if there is no limit.
    validUntil: >-
      The time at which the approval stops being valid because of expiry, revocation or an incomplete restore. Null if the request is not
      approved, or if none of these applies.
    revoked: The details of the approval's revocation. Absent unless the approval was revoked.
    restoredAt: >-
      The time of the [incomplete restore](../operate/restore.md#incomplete-restores) that invalidated this approval. Absent if there was
      none.
    concurrency: >-
      The value that places the request in a [concurrency group](../rules/one-at-a-time.md), such as `shop-production`.
      Null if there is none.
    deployment: What the request deploys, and where. Null if the request is no deployment.
    supersededBy: >-
      The ID of a newer request in the concurrency group that started while this request was pending or unclaimed. Absent if there is none, and
      in lists of pending requests.
    running: The ID of the request whose run holds the concurrency group, so that `start` must wait. Absent if there is none, and in lists.
    collectedAt: >-
      The time at which the requester claimed the approval with `start` or `collect`. Null until then, and if the request is not approved.
      For an administration request, the time at which the change was applied.
    attempts: How many attempts of the action have started, with or without a claim.
    retrying: True if another attempt has started since `result`. Absent otherwise.
    result: The requester's latest report of whether the action succeeded. Null until the requester reports a result.
    redeemed: The audiences for which the requester has exchanged the approval for a token.
    allowance: >-
      The allowance that approvers can grant or have granted. Null if the policy offers no allowance, or if a mandatory stage applies.
    version: The number of events in the request's audit log, starting at 1. The version is also the request's `ETag`.
    revision: >-
      The `version` at which the current stage opened. Send the revision with a vote, so that the vote fails if another stage has opened.
    createdAt: &createdAt The time at which the request was created.
    updatedAt: The time of the request's latest event.
    contextOmitted: >-
      Whether `context` is null because it exceeds 8 KiB. Present only in lists. Retrieve the request by ID to get the context.
    remarksOmitted: >-
      Whether the reasons, comments and inputs in `votes` and `delegations` are null because together they exceed 16 KiB. Present only in
      lists.

ApprovalStatus:
  description: >-
    The recorded status of a request. A request is `pending` while it waits for votes or is on hold. It then becomes `approved`, `rejected`
    or `cancelled` permanently.

EffectiveStatus:
  description: |-
    The current status of a request, including what happened after the decision.

    - `pending`: The request is undecided. Outside lists and exports, this also describes an approval that a freeze covers.
    - `approved`: The approval is valid, but may already be used. Only a successful `start` call permits the action.
    - `rejected`: The request was rejected.
    - `cancelled`: The request was cancelled or replaced while it was pending.
    - `expired`: The approval's validity has run out, or an incomplete restore invalidated the approval.
    - `revoked`: The approval was revoked or superseded. Outside lists and exports, this also describes an erased approval.

Decision:
  description: The final decision on a request.
  fields:
    outcome: Whether the request was approved, rejected or cancelled.
    cause: The mechanism that decided the request, such as votes or a timeout.
    by: >-
      The users or services that decided, or that granted the covering allowance. Empty if the server decided alone, as for an
      auto-approval.
    reason: >-
      An explanation for people, from the caller who decided, an `autoReject` rule or the server. Null if there is none, and after an
      erasure.
    reasonCode: A machine-readable reason. Null if no code applies.
    suggestion: The values that a request for changes suggests, by JSON Pointer into the context. Absent if there are none.
    inputs: The approved input values by name, or the values of the last rejecting vote. Null if there are none, and after an erasure.
    at: The time of the decision.
    supersededBy: The ID of the newer request that replaced this request. Absent unless `cause` is `superseded`.
    allowance: The ID of the approval whose allowance covered this request. Absent unless `cause` is `allowance`.

Outcome:
  description: >-
    The result of a decision: `approved`, `rejected`, or `cancelled` if the request was withdrawn or replaced while it was pending.

Cause:
  description: |-
    The mechanism that decided a request.

    - `votes`: Enough approvers approved or rejected.
    - `timeout`: The deadline passed, or an earlier stage passed by silence.
    - `auto`: An `autoApprove` or `autoReject` condition was true, a hold would outlast `waitsForMs`, or the start window had passed.
    - `cancel`: The request was cancelled.
    - `override`: An operator decided without votes.
    - `unreachable`: Too few approvers remained to meet the rules.
    - `superseded`: A newer request in the concurrency group replaced the request.
    - `allowance`: An allowance covered the request.

Deployment:
  description: What a request deploys, and where. An erasure keeps these values.
  fields:
    service: The request's `service`, or else its `concurrency` without a trailing `-ENVIRONMENT`.
    environment: The `environment` of the request's policy.
    instance: The `concurrency` of a request that has a `service`. Otherwise null.
    commit: The hash of the commit in the request's `source`. Null if there is no source.

ReasonCode:
  description: |-
    A machine-readable reason for a decision or revocation.

    - `frozen`: The request was rejected because of a hold.
    - `withdrawn`: The waiting client cancelled its own request or revoked its own approval.

Stage:
  description: An approval step of a request, with its approvers resolved.
  fields:
    name: &stageName The stage name that approvers see. Null if the stage has no name.
    rules: The rules that must all be met. If the stage has `anyOf`, this lists the rules of all sets, and only one set must be met.
    when: The condition that determined whether the stage applies. Absent if the stage has no condition.
    mandatory: True if auto-approval, allowances, timeouts and escalation targets cannot complete the stage. Otherwise absent.
    anyOf: Alternative sets of rules, of which one completes the stage. Absent unless at least two sets apply.
    shareVotes: True if an approval, even from an earlier stage, counts toward every rule that names the voter. Otherwise absent.
    timeoutMs: The time from the opening of the stage to its deadline, in milliseconds. Absent if the stage has no separate timeout.

Rule:
  description: A requirement for a number of approvals from a set of approvers.
  fields:
    from: The users, groups and services that can vote. If empty, any user with the approver role can vote.
    min: The number of approvals required.

ProgressView:
  description: The progress of a stage toward its quorum. With `anyOf`, the counts describe the set of rules that is closest to completion.
  fields:
    approved: The number of required approvals that have been given.
    required: The total number of approvals that the rules require.
    waitingOn: The named users, groups and services whose votes are missing. Empty once the request has its approvals or is decided.
    needs: The unmet rules of each set that can complete the stage. Present only while a stage with `anyOf` or `shareVotes` waits for votes.

MissingVotes:
  description: The approvals that one rule of the open stage still needs.
  fields:
    from: The named users, groups and services that can still vote for the rule. Can be empty if the rule accepts any approver.
    approved: The number of approvals that the rule has.
    missing: The number of additional approvals that the rule needs.

StageRoutingView:
  description: An explanation of whether a stage applies to a request, and how its approvers were chosen.
  fields:
    index: &stageIndex The zero-based position among all stages of the policy, including stages that do not apply.
    name: *stageName
    applies: Whether the stage applies to the request. A stage applies unless its conditions are false.
    explanation: The reasons for the routing, as text for people. The wording can change.

SkippedStageView:
  description: A stage that applied, but that was bypassed instead of being completed by its own approvers.
  fields:
    index: *stageIndex
    name: *stageName
    cause: The mechanism that bypassed the stage's approvers.
    explanation: The reason that the stage was skipped, as text for people. The wording can change.

SkipCause:
  description: |-
    The reason that a stage was skipped.

    - `auto-approve`: The `autoApprove` condition approved the request.
    - `auto-reject`: An `autoReject` rule rejected the request.
    - `allowance`: An allowance covered the request.
    - `timeout`: Nobody objected before the deadline.
    - `override`: An operator decided without votes.
    - `escalation`: An escalation target voted in place of the stage's approvers.

EscalationLevel:
  description: Additional approvers who join a pending request.
  fields:
    to: The users, groups and services that join the current and later stages that are not mandatory.
    afterMs: >-
      The latest time at which they join, in milliseconds after the request's creation. If null, they join at an escalating timeout, when
      too few approvers remain, or with the next timed level.

Source:
  description: The code that a request ships, according to the requester.
  fields:
    repository: The URL of the Git remote. Null if none was given.
    ref: The branch or tag. Null if none was given.
    commits: The request's commit and its first-parent ancestors, newest first.
    uncommittedCount: The number of files that a person has changed since the commit. Absent if the requester reported none.
    paths: The paths to which the lists of the comparisons are limited. Absent for the whole repository.
    comparisons: Git's comparisons with other commits. Absent in lists, and if the requester sent none.

CommitComparison:
  description: Git's comparison of the request's commit with another one, according to the requester.
  fields:
    with: The full hash of the other commit.
    relation: The position of the request's commit. It is `same` if the trees are equal.
    added: The commits that only the request contains.
    removed: The commits that only the other commit contains.

CommitRelation:
  description: The position of a request's commit relative to another commit.

ChangeMark:
  description: Says that a request does not simply move its group forward.

ComparisonSide:
  description: The commits on one side of a comparison, without merges and without patches that both sides have.
  fields:
    count: The number of commits in the whole repository.
    countInPaths: The number of commits that touch the source's paths. Absent without paths.
    commits: Up to 100 of the commits, newest first.

SourceCommit:
  description: A commit of a source.
  fields:
    id: The full commit hash, in lower case.
    subject: The first line of the commit message. Null if none was given.
    at: The committer time.

Highlight:
  description: A context value that approvers see first.
  fields:
    path: A JSON Pointer to the value in the context. Null if the highlight has `before` and `after`.
    before: A JSON Pointer to the old value of a change. Null if the highlight has `path`.
    after: A JSON Pointer to the new value of a change. Null if the highlight has `path`.
    label: The label to show. If null, approvers see the value's name in the context.
    kind: The format in which the value is shown.
    currency: The currency of a `money` value, such as `USD`. Null if none was given.

HighlightKind:
  description: |-
    The format of a highlighted value. A value that does not fit its format is shown as JSON.

    - `text`: Plain text.
    - `number`: A numeric value.
    - `money`: An amount in the highlight's `currency`.
    - `date`: An RFC 3339 date or timestamp.
    - `duration`: A number of milliseconds, or a string such as `90s` or `PT1H30M`.
    - `command`: A command that will be run.
    - `message`: The text of a message, or an object with the parts of an email.
    - `diff`: A pair of old and new values, or a unified diff.
    - `link`: An absolute `http` or `https` URL.

InputDefinition:
  description: A field that approvers fill in when they approve.
  fields:
    name: The unique key of the value in a vote's `inputs` and in `decision.inputs`.
    label: The label on the form. If null, the form shows `name`.
    type: >-
      The kind of value that the input accepts: `string`, `number`, `boolean` or `choice`.
    pattern: A regular expression that a `string` value must match. The pattern is not anchored. Null if there is none.
    choices: The allowed values of a `choice`. Null for other types.
    required: Whether an approving vote must have a value. A rejection never needs a value.
    default: The value that prefills the form, written as a string. An approval without votes also uses this value. Absent if there is none.
    currency: The currency of a `money` field in a request form, such as `EUR`. Absent for other types.

StartersView:
  description: The people who cannot vote because they started the run, as known when the request was created.
  fields:
    excluded: The known people who cannot vote. Empty if the request allows self-approval.
    unmatched: The initiators that matched no known person.
    summary: Both lists as text for approvers and logs.

WorkloadView:
  description: The verified identity of the CI job or pod that created a request.
  fields:
    issuer: The OIDC issuer of the workload token, such as `https://token.actions.githubusercontent.com`.
    claims: >-
      The token's claims, except `aud`, `jti`, the token's times, and GitLab's `groups_direct` and `user_identities`. Empty after an
      erasure.

ApprovalPage:
  description: One page of requests.
  fields:
    items: The requests on this page. List items omit comments and large values.
    nextCursor: The value to pass as `cursor` to get the next page. Null on the last page.
    unreadable: The requests that are missing from `items` because they are corrupted or were written by a newer server version.
    searchIncomplete: True if `q` can miss requests because the search index is being rebuilt. Otherwise absent.
    warnings: One line of text for each item that has warnings, keyed by request ID. Absent unless the query has `warnings=true`.

UnreadableApproval:
  description: The summary of a request whose stored state the server cannot read.
  fields:
    id: The ID of the request.
    version: The number of events that the request has had.
    status: >-
      The stored status: `pending`, `approved`, `rejected`, `cancelled`, or a value from a newer server version.
    title: The request's one-line summary.
    requester: *requester
    createdAt: *createdAt

IdList:
  description: The requests that match a short ID.
  fields:
    items: The full IDs of the matching requests that you can read.
