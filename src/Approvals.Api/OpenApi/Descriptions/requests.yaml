CreateApprovalRequest:
  description: The content and approval rules of a new request. Only `title` is required. Durations are in milliseconds.
  fields:
    title: >-
      A one-line summary of what needs approval. Required, except for a deployment, whose default is `Deploy SERVICE to ENVIRONMENT`, or
      `Roll back SERVICE in ENVIRONMENT`.
    description: Details for approvers, in Markdown.
    context: The data that is being approved, as any JSON object. Its hash is returned as `contextHash`.
    highlights: The context values to show first. See [Highlights](requests.md#highlights).
    link: The `http` or `https` URL of the run that created the request.
    workflowId: The workflow that the request belongs to.
    jobId: The job within the workflow.
    tags: String keys and values to search and filter by.
    priority: One of `low`, `normal`, `high`, `critical`. Defaults to `normal`.
    policy: The [named policy](../rules/policies.md) to apply. If only one policy lists the requester, that policy is the default.
    initiator: The user on whose behalf a service creates the request, as `user:NAME`. Like the requester, the initiator cannot vote.
    alsoStartedBy: Up to 10 more `user:NAME` values for people who started the run. They cannot vote, and gain no access.
    execution: >-
      Set by [workflows](workflow-rules.md#what-an-approval-covers): up to 100 each of `commands` (`jobId` and `command`),
      `changedFiles` and `interruptedJobs`, and the number of `moreChangedFiles`. The last three cause warnings. With changed files,
      `contextHasOutputs: true` turns off auto-approval and allowances.
    source: >-
      The [commits that the request ships](../integrate/what-ships.md): `repository`, `ref`, `commits`, `uncommittedCount`, `paths` and
      Git's `comparisons`. It is not part of the context, and a retry with the same idempotency key can send a different one.
    rollback: >-
      Set it to true if the request goes back to an older version on purpose. A rollback is marked everywhere, no newer request cancels
      it, and it can start without votes if the policy allows that.
    service: >-
      The service that the request deploys, such as `shop`. It needs a policy with an `environment`. The deployments of a service in one
      environment [start in order](../rules/one-at-a-time.md), under any policy.
    concurrency: >-
      What the action changes, such as `orders-database`. Requests with the same value [start in order](../rules/one-at-a-time.md).
      With `service`, it names an instance, such as a region.
    approvers: The users, groups and services that can vote, such as `group:security`. Defaults to any user with the approver role.
    requireMinApprovers: >-
      The quorum: how many of `approvers` must approve. Defaults to 1.
    requireMinRejections: How many rejections it takes to reject the request. Defaults to 1.
    stages: >-
      Sequential approval steps. Cannot be combined with `approvers` or `requireMinApprovers`. See
      [Stages and rules](requests.md#stages-and-rules).
    allowSelfApproval: Allows the requester and the initiator to vote. Defaults to `false`.
    requireComment: Requires a comment or reason with every vote. Defaults to `false`.
    inputs: Fields that approvers fill in when they approve. See [Inputs](requests.md#inputs).
    autoApprove: >-
      A condition that approves the request without votes, or `true` to always approve it. See
      [Auto-approval conditions](requests.md#auto-approval-conditions).
    autoReject: Rules that reject the request without votes. See [Reject by rule](../rules/routing.md#reject-by-rule).
    timeoutMs: The time until the deadline. If omitted or `0`, `Approvals:DefaultTimeout` applies. `null` means no deadline.
    timeoutAction: >-
      The action at the deadline: one of `reject`, `approve`, `escalate`. Defaults to `Approvals:DefaultTimeoutAction`.
    escalation: Additional approvers who join later. See [Timeouts and escalation](requests.md#timeouts-and-escalation).
    remindBeforeMs: The times before the deadline at which to send reminders.
    waitsForMs: How long the client waits. After this time the request is rejected, regardless of the policy and `timeoutAction`.
    notBefore: >-
      The [start time](../rules/freezes.md#start-times): a timestamp with an offset, at most a year ahead.
    validForMs: How long the approval stays valid after the decision, or after `notBefore` if that is set. By default, it does not expire.
    allowance: The allowance that approvers can grant. Only a [named policy](../rules/policies.md) can offer one.
    notifyUsers: Email addresses to notify in addition to the approvers.
    notifyChannels: >-
      The notification channels: any of {channels}. Defaults to `Channels:Default`.
    callback: The name of a configured [webhook endpoint](../integrate/webhooks.md) to notify.

StageSpec:
  description: One step of a multi-step approval. Stages open in order, and completing the last stage approves the request.
  fields:
    name: The name that approvers see.
    rules: The rules that must all be met to complete the stage. Required without `anyOf`.
    when: A condition. If it is false, the stage [does not apply](../rules/routing.md#conditional-stages).
    mandatory: If true, [only the stage's own approvers](../rules/routing.md#mandatory-stages) can complete it.
    anyOf: Policies only. [Sets of rules](../rules/common-policies.md#accept-alternative-approvers), of which one completes the stage.
    shareVotes: Policies only. If true, an approval counts toward every rule that names the voter.
    timeoutMs: Policies only. Restarts the deadline when the stage opens.

RuleSpec:
  description: A requirement for a number of approvals from a set of approvers.
  fields:
    from: The users, groups and services that can vote. Defaults to any user with the approver role.
    min: The number of approvals required. Defaults to 1.
    when: Policies only. If this condition is false, the rule does not apply.
    fallback: Policies only. [Replaces](voting.md#fallbacks) `from` if too few of them can vote.

EscalationSpec:
  description: An escalation level, which adds approvers to a pending request.
  fields:
    to: The users, groups and services that join the current and later stages that are not mandatory.
    afterMs: The latest time at which they join, measured from the creation of the request.

SourceSpec:
  description: The code that a request ships. The server cannot verify it, and it does not affect who must approve.
  fields:
    repository: The URL of the Git remote. The server removes a user name and password.
    ref: The branch or tag.
    commits: The request's commit and up to 29 of its first-parent ancestors, newest first.
    uncommittedCount: The number of files that a person has changed since the commit. With any, the request does not pass `promoteFrom`.
    paths: Up to 20 paths in the repository. The lists of the comparisons have only the commits that touch them.
    comparisons: Up to 5 comparisons, with the commits from `GET /api/baseline` and in their order. Omit it in a shallow clone.

ComparisonSpec:
  description: Git's comparison of the request's commit with another one.
  fields:
    with: The full hash of the other commit.
    relation: It is `same` if the trees are equal. Otherwise it is `ahead`, `behind` or `diverged`, by ancestry.
    added: The right side of `git log --left-right --cherry-pick --no-merges WITH...HEAD`.
    removed: The left side of that log.

ComparisonSideSpec:
  description: The commits that only one side of a comparison contains.
  fields:
    count: The number of commits in the whole repository.
    countInPaths: The number of commits that touch `paths`. Send it only with `paths`.
    commits: Up to 100 of the commits, newest first. With `paths`, send only those that touch them.

BaselineView:
  description: The commits with which a new request should compare its own.
  fields:
    commits: Up to 5 hashes. The live run's commit comes first, followed by those of later runs and of requests that can still start.

CommitSpec:
  description: A commit of a source.
  fields:
    id: The full commit hash, with 40 or 64 hexadecimal digits.
    subject: The first line of the commit message.
    at: The committer time, as an RFC 3339 timestamp with an offset.

HighlightSpec:
  description: >-
    A context value to show first to approvers. Its `kind` is `text`, `number`, `money`, `date`, `duration`, `command`, `message`, `diff` or
    `link`.
  fields:
    path: A JSON Pointer to the value in the context.
    before: A JSON Pointer to the old value of a change. Use it with `after` instead of `path`.
    after: A JSON Pointer to the new value of a change.
    label: The label to show. Defaults to the value's name in the context.
    kind: How to format the value. Defaults to `text`, or to `diff` with `before` and `after`.
    currency: The currency of a `money` value, such as `USD`.

InputSpec:
  description: A field that approvers fill in when they approve, or a field of a policy's request form.
  fields:
    name: The unique key of the value in `decision.inputs`.
    label: The label on the form.
    type: >-
      One of `string`, `number`, `boolean`, `choice`. Defaults to `string`. A [request form](policy-fields.md#request-forms) also has
      `money`, `date` and `link`.
    pattern: A regular expression that a `string` value must match.
    choices: The allowed values of a `choice`.
    required: Whether approvers must provide a value. Defaults to `false`.
    default: The value that prefills the form, written as a string, such as `"12.5"` or `"true"`. It must be valid for the input.
    currency: The currency of a `money` field, such as `EUR`.

ConditionOperator:
  description: How a [condition](requests.md#auto-approval-conditions) compares a value with its operand.

Condition:
  description: >-
    A test that is true, false or unknown. A condition has exactly one of `all`, `any`, `not`, `some`, `every`, `path`, `claim` or `fact`.
  fields:
    path: A JSON Pointer to a value in the context.
    claim: A JSON Pointer to a [verified claim](../rules/routing.md#conditions-on-claims) of the workload token. Use it instead of `path`.
    fact: A [fact](requests.md#facts) that the server knows, such as `/time/hour`. Use it instead of `path`.
    op: The operator that compares the value at `path`, `claim` or `fact` with `value`.
    value: The value to compare with.
    all: True if all of these conditions are true, and false if any is false.
    any: True if any of these conditions is true, and false if all are false.
    not: True if this condition is false, and false if it is true.
    some: A JSON Pointer to a list. True if `where` is true for any entry. False for an empty list.
    every: A JSON Pointer to a list. True if `where` is true for all entries, and for an empty list.
    where: The condition for each list entry. Its paths are relative to the entry, but its claims are not.

AutoRejectSpec:
  description: A rule that rejects a request at creation, without votes.
  fields:
    when: The condition that rejects the request. If the result is unknown, only people can approve the request.
    reason: The explanation that the requester receives in `decision.reason`.

Execution:
  description: >-
    A workflow's report of what it runs under an approval. The server does not verify the report, and `contextHash` does not cover it.
  fields:
    commands: The commands that the approval covers, in dependency order. At most 100.
    changedFiles: Up to 100 pinned files that changed during the run. Approvers see a warning about these files.
    moreChangedFiles: The number of changed files that `changedFiles` omits.
    contextHasOutputs: >-
      Whether the context contains outputs of earlier jobs. If true and files have changed, auto-approval and allowances do not apply.
    interruptedJobs: Up to 100 jobs whose commands were interrupted under an earlier approval. Approvers see a warning about these jobs.

JobCommand:
  description: The command of one workflow job.
  fields:
    jobId: The ID of the job within the workflow.
    command: The command, including its scripts. Null if the command is too long to send.

Priority:
  description: >-
    The urgency of a request, from `low` through `normal` and `high` to `critical`. Notifications about `high` and `critical` requests skip
    digests, and notifications about `critical` requests also ignore quiet hours.

TimeoutAction:
  description: |-
    The action at the deadline.

    - `reject`: Rejects the request.
    - `approve`: Treats silence as consent, under the conditions in [Approval by timeout](requests.md#approval-by-timeout).
    - `escalate`: Applies the next escalation level and restarts the timeout. If no level remains, the request is rejected.

InputType:
  description: >-
    The type of an input or form field. `string`, `number` and `boolean` are the JSON types, and `choice` is a string from `choices`. Only
    request forms can use `money` (a number), `date` (`YYYY-MM-DD`) and `link` (an `http` or `https` URL).

CreatePreview:
  description: The result that creating a request would have. A preview stores nothing and notifies nobody.
  fields:
    status: The status that the request would have immediately after creation.
    cause: The cause of the immediate decision. Null if the request would be pending.
    reason: The reason for an automatic rejection. Otherwise null.
    stages: The stages that would apply, in the order in which they would open.
    policy: The named policy that would apply. Null if the request would use its own rules.
    routing: Explains which stages would apply and how their approvers were chosen. Absent if no condition, lookup or fallback is involved.
    skippedStages: The stages that would apply but be skipped, such as by auto-approval. Absent if there are none.
    unchecked: The reasons of the `autoReject` rules that the server could not evaluate. Approvers must check these rules themselves.
    starters: The people who could not vote because they started the run. Absent unless a service's request names initiators.
    hold: The freeze or start time that would delay approval. Absent if there is none.
