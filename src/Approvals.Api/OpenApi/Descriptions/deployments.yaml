DeploymentList:
  description: A page of the overview, by service, then in the order of promotion, and then by instance.
  fields:
    items: One item for each instance of a service in an environment. Hidden ones are left out.
    nextCursor: The cursor of the next page. Null on the last page.

GroupSummary:
  description: What requesters have reported about one instance of a service in one environment.
  fields:
    service: The name that the requests gave.
    environment: The environment of the requests' policy.
    instance: The `concurrency` of the requests, such as a region. Null if they have none.
    live: The latest run that succeeded, or that promised no result and has not failed. Null if no such run is known.
    latest: The run that started last, which can be the live one. Null if none has started.
    waiting: Up to 50 requests that can still start, newest first.
    frozen: True if a freeze covers a policy that deploys the service to this environment.
    frozenExcept: If `frozen` is true, the policies that can still deploy the service to this environment.
    differsFrom: The preceding environment, if another commit is live there. Otherwise null.

RunSummary:
  description: A started deployment. Requests of one run count once. Credentials in its texts are masked.
  fields:
    approvalId: The ID of the request, which keeps its own permissions.
    commit: The full hash of the deployed commit. Null if the request named none.
    subject: The commit's subject. Null if the request has none, or after an erasure.
    ref: The branch or tag. Null if it is unknown, or after an erasure.
    uncommittedCount: How many files differed from the commit. Null if the request does not say, or after an erasure.
    startedAt: When the latest attempt started.
    outcome: One of `succeeded`, `failed`, `running` and `no-result`. The last one means that the run promised no result, or was released.
    rollback: True if the request said that it is a rollback.
    approvedBy: The principals who decided the request. Empty for an automatic approval.
    restoredAt: The time of an incomplete restore after the run, which may have lost later runs. Null if there was none.
    cause: Why the request was approved. Null if a restore has lost the request.
    link: The request's link, such as its CI run. Null if it has none, or after an erasure.

CommitOutcome:
  description: How a run has ended, or that it has not. A listed run is never `never-ran`.

WaitingSummary:
  description: A deployment that can still start.
  fields:
    approvalId: The ID of the request, which keeps its own permissions.
    commit: The full hash of the commit. Null if the request named none.
    subject: The subject, as for a run.
    waitingOn: The named users, groups and services whose votes are missing.
    changeMark: Marks a rollback, and a request that goes back or lacks live commits. Otherwise null.
    needsVotes: False once the request waits only for a freeze, a start time or its pipeline.

RunList:
  description: The latest runs of a service.
  fields:
    items: Up to 50 runs, newest first.

RunItem:
  description: A run, and where it ran.
  fields:
    environment: The environment of the request's policy.
    instance: The request's `concurrency`, such as a region. Null if it has none.
    run: The run.
