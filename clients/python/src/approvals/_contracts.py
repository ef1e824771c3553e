"""What the service sends and takes, with types.

Every answer is the JSON object as it came, and its attributes are the fields
in Python's spelling: `approval.decision.reason` is
`approval["decision"]["reason"]`. Fields that a newer service adds are in the
object too.
"""

import dataclasses
import datetime
import functools
import re
import typing
from typing import (
    TYPE_CHECKING,
    Any,
    Callable,
    Dict,
    List,
    Literal,
    Mapping,
    Optional,
    Sequence,
    Union,
)

from ._json import plain, refuse

Outcome = Literal["approved", "rejected", "cancelled"]
Status = Literal["pending", Outcome]
EffectiveStatus = Literal[Status, "expired", "revoked"]
ResultOutcome = Literal["succeeded", "failed"]
ResultFilter = Literal[ResultOutcome, "none"]
Priority = Literal["low", "normal", "high", "critical"]
ChangeMark = Literal["rollback", "goes-back", "lacks-live-commits"]
TimeoutAction = Literal["approve", "reject", "escalate"]


class JsonObject(Dict[str, Any]):
    """A JSON object whose annotated fields are attributes."""

    # A type checker that sees `__getattr__` accepts every misspelled field.
    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            hint = _hints(type(self)).get(name)
            if hint is None:
                kind = type(self).__name__
                raise AttributeError(f"{kind} has no field {name!r}")
            return _typed(hint, self.get(camel(name)))


class PolicyReference(JsonObject):
    """A version of a named policy."""

    name: str
    version: int


class Rule(JsonObject):
    """At least `min` of these principals; they are in `rule["from"]`."""

    min: int


class Stage(JsonObject):
    """The rules that must hold before the next stage opens.

    With any_of, one of its sets of rules is enough.
    """

    name: Optional[str]
    rules: List[Rule]
    mandatory: Optional[bool]
    any_of: Optional[List[List[Rule]]]
    share_votes: Optional[bool]
    timeout_ms: Optional[int]


class SkippedStage(JsonObject):
    """A stage that applied, but that its own approvers did not complete."""

    index: int
    name: Optional[str]
    cause: str
    explanation: str


class Progress(JsonObject):
    """The state of the open stage."""

    approved: int
    required: int
    waiting_on: List[str]


class VoteSignIn(JsonObject):
    """The sign-in with which a person voted."""

    method: str
    """`password`, `passkey` or `sso`."""
    at: datetime.datetime


class Vote(JsonObject):
    """The vote of one person or program."""

    by: str
    on_behalf_of: Optional[str]
    verdict: Literal["approve", "reject"]
    reason: Optional[str]
    comment: Optional[str]
    inputs: Optional[Dict[str, Any]]
    stage: int
    channel: str
    at: datetime.datetime
    sign_in: Optional[VoteSignIn]
    reset_by: Optional[str]
    """The operator who saw the link that reset the voter's password.

    None unless the reset happened after the request was created.
    """


class Delegation(JsonObject):
    """A voting right that somebody gave to somebody else."""

    to: str
    reason: Optional[str]
    at: datetime.datetime


class Comment(JsonObject):
    """What somebody wrote beside the votes."""

    by: str
    text: str
    at: datetime.datetime


class Decision(JsonObject):
    """How an approval ended.

    `cause` is `votes`, `timeout`, `auto`, `cancel`, `override`, `unreachable`,
    `allowance` or `superseded`.
    """

    outcome: Outcome
    cause: str
    by: List[str]
    reason: Optional[str]
    reason_code: Optional[str]
    """`changes-requested` if an approver asks for a changed request, `frozen`
    if a hold caused the rejection, or `withdrawn` if the waiting program
    cancelled its own request."""
    suggestion: Optional[Dict[str, Any]]
    """The values that an approver suggests, by JSON Pointer into the context.
    They are not approved. To use them, create a new request."""
    inputs: Optional[Dict[str, Any]]
    at: datetime.datetime
    superseded_by: Optional[str]
    allowance: Optional[str]
    """The earlier approval that allows this one."""


class Allowance(JsonObject):
    """What people may allow when they approve, and later what they did."""

    same_as: List[str]
    """JSON Pointers into the context: these values have to be the same."""
    uses: int
    for_ms: int
    used: int
    until: Optional[datetime.datetime]
    """When it ends; None while nothing is allowed."""


class GrantedAllowance(JsonObject):
    """An active allowance."""

    approval_id: str
    """The approval that granted the allowance."""
    by: List[str]
    requester: str
    workflow_id: Optional[str]
    same_as: List[str]
    uses: int
    used: int
    until: datetime.datetime


class Hold(JsonObject):
    """A freeze or a start time that delays a request."""

    kind: str
    """`freeze` or `start-time`."""
    reason: Optional[str]
    until: Optional[datetime.datetime]
    """None if the hold lasts until an operator lifts the freeze."""
    ready: bool
    """Whether the request has its approvals."""


class Revocation(JsonObject):
    """The withdrawal of an approval."""

    by: str
    reason: Optional[str]
    reason_code: Optional[str]
    """`withdrawn` if the waiting program revoked its own approval."""
    at: datetime.datetime


class Workload(JsonObject):
    """The CI job or pod that created a request, as the server verified it."""

    issuer: str
    claims: Dict[str, Any]


class Starters(JsonObject):
    """The people whom the starters of a request exclude from voting."""

    excluded: List[str]
    unmatched: List[str]
    """The names that match no known person."""
    summary: str
    """The sentence that approvers read."""


class SourceCommit(JsonObject):
    """A commit of a `Source`, with its committer time."""

    id: str
    subject: Optional[str]
    at: datetime.datetime


class ComparisonSide(JsonObject):
    """The commits that only one side of a `Comparison` has, without merges."""

    count: int
    count_in_paths: Optional[int]
    """None unless the source has paths."""
    commits: List[SourceCommit]
    """At most 100, newest first. With paths, only those that touch them."""


class Comparison(JsonObject):
    """How Git compares a request's commit with `comparison["with"]`."""

    relation: Literal["same", "ahead", "behind", "diverged"]
    added: ComparisonSide
    removed: ComparisonSide


class Source(JsonObject):
    """The commits that a request ships, as its requester reports them."""

    repository: Optional[str]
    ref: Optional[str]
    commits: List[SourceCommit]
    """Newest first. An item of a list has only the first commit."""
    uncommitted_count: Optional[int]
    """How many files a person has changed since the commit."""
    paths: Optional[List[str]]
    comparisons: Optional[List[Comparison]]
    """None in an item of a list, and if the client could not compare."""


class Deployment(JsonObject):
    """What a request deploys, and where. An erasure keeps these values."""

    service: str
    environment: str
    instance: Optional[str]
    """The `concurrency` of a request that has a `service`."""
    commit: Optional[str]
    """None if the requester reported no source."""


class ReportedResult(JsonObject):
    """What happened when the approved action ran, as the requester reports."""

    outcome: ResultOutcome
    exit_code: Optional[int]
    message: Optional[str]
    link: Optional[str]
    at: datetime.datetime


class Approval(JsonObject):
    """An approval as the service returns it."""

    id: str
    version: int
    revision: int
    status: Status
    """The decision, which never changes. Call `gate.check` before acting."""
    effective_status: Optional[EffectiveStatus]
    """What held when the server responded."""
    title: str
    description: Optional[str]
    context: Optional[Dict[str, Any]]
    context_hash: str
    workflow_id: Optional[str]
    job_id: Optional[str]
    tags: Dict[str, str]
    requester: str
    initiator: Optional[str]
    also_started_by: Optional[List[str]]
    """Other names that cannot vote."""
    starters: Optional[Starters]
    """None unless a service's request names starters."""
    workload: Optional[Workload]
    """None unless the requester authenticated with a workload token."""
    policy: Optional[PolicyReference]
    concurrency: Optional[str]
    deployment: Optional[Deployment]
    """None if the request is no deployment."""
    source: Optional[Source]
    """None if the requester reported none."""
    rollback: Optional[bool]
    display_name: Optional[str]
    """The title with the service and the change. None if it adds nothing."""
    change_mark: Optional[ChangeMark]
    link: Optional[str]
    valid_until: Optional[datetime.datetime]
    """After this time it counts no more; None: it counts for ever."""
    hold: Optional[Hold]
    start_hold: Optional[Hold]
    """The freeze that keeps anything from starting, even after a use."""
    not_before: Optional[datetime.datetime]
    window_end: Optional[datetime.datetime]
    """The end of the start window that begins at `not_before`."""
    superseded_by: Optional[str]
    """The newer request of the concurrency group that has started."""
    running: Optional[str]
    """The request whose run holds the concurrency group."""
    revoked: Optional[Revocation]
    """None unless the approval was revoked. `status` stays `approved`."""
    collected_at: Optional[str]
    """When the requester used the approval to start the action."""
    restored_at: Optional[str]
    """When an incomplete restore may have lost its use or revocation."""
    fixed_inputs: Optional[Dict[str, Any]]
    """While the request is pending, the values that a vote has fixed."""
    result: Optional[ReportedResult]
    """The latest result; None until the requester calls `report_result`."""
    attempts: Optional[int]
    """How many attempts have started."""
    retrying: Optional[bool]
    """True if another attempt has started since `result`."""
    redeemed: List[str]
    allowance: Optional[Allowance]
    approvers: List[str]
    stages: List[Stage]
    skipped_stages: Optional[List[SkippedStage]]
    unchecked: List[str]
    """The reasons of the rejection rules that could not be evaluated."""
    stage: int
    progress: Progress
    votes: List[Vote]
    delegations: List[Delegation]
    comments: List[Comment]
    priority: Priority
    deadline: Optional[datetime.datetime]
    timeout_action: TimeoutAction
    escalation_level: int
    decision: Optional[Decision]
    """None while the approval is pending."""
    created_at: datetime.datetime
    updated_at: datetime.datetime

    @property
    def reason(self) -> Optional[str]:
        """Why it ended: what people said, or else the cause."""
        decision = self.decision
        if decision is None:
            return None
        if decision.superseded_by:
            return f"replaced by {decision.superseded_by}"
        return decision.reason or decision.cause


class StageRouting(JsonObject):
    """Whether a conditional stage applies to a request, and why."""

    index: int
    name: Optional[str]
    applies: bool
    explanation: str


class Preview(JsonObject):
    """What would happen if a request were created now."""

    status: Status
    cause: Optional[str]
    reason: Optional[str]
    stages: List[Stage]
    policy: Optional[PolicyReference]
    routing: Optional[List[StageRouting]]
    skipped_stages: Optional[List[SkippedStage]]
    unchecked: List[str]
    starters: Optional[Starters]


class AuditEntry(JsonObject):
    """An event of an approval, with its place in the hash chain."""

    version: int
    type: str
    at: datetime.datetime
    actor: Optional[str]
    channel: Optional[str]
    data: Optional[Dict[str, Any]]
    payload: Optional[str]
    record: str
    prev_hash: str
    hash: str


class BatchResult(JsonObject):
    """What became of one vote of a batch."""

    id: str
    status: int
    approval: Optional[Approval]
    problem: Optional[Dict[str, Any]]


class ApprovalToken(JsonObject):
    """What an approval was exchanged for."""

    token: str
    expires_at: datetime.datetime


class ApprovalChange(typing.NamedTuple):
    """Something happened to an approval that the caller may read.

    `id` is None in a message that only says how far the changes have been
    told. `is_reset` says that changes were missed: read everything again.
    """

    position: int
    id: Optional[str] = None
    version: Optional[int] = None
    events: Sequence[str] = ()
    is_reset: bool = False


@dataclasses.dataclass
class CreateApproval:
    """What to decide, and who decides.

    Only `title` is required, and a request with `service` can omit it. The
    server's default holds for what is None; for `timeout_ms` that is 0, and
    None means never. Values inside of `stages`, `escalation`, `auto_approve`,
    `auto_reject`, `inputs`, `highlights` and `source` are written as in
    POST /api/approvals.
    """

    title: Optional[str] = None
    description: Optional[str] = None
    context: Optional[Mapping[str, Any]] = None
    policy: Optional[str] = None
    approvers: Optional[Sequence[str]] = None
    require_min_approvers: Optional[int] = None
    require_min_rejections: Optional[int] = None
    stages: Optional[Sequence[Mapping[str, Any]]] = None
    allow_self_approval: Optional[bool] = None
    require_comment: Optional[bool] = None
    timeout_ms: Optional[int] = 0
    timeout_action: Optional[TimeoutAction] = None
    escalation: Optional[Sequence[Mapping[str, Any]]] = None
    remind_before_ms: Optional[Sequence[int]] = None
    auto_approve: Union[Mapping[str, Any], bool, None] = None
    inputs: Optional[Sequence[Mapping[str, Any]]] = None
    valid_for_ms: Optional[int] = None
    initiator: Optional[str] = None
    concurrency: Optional[str] = None
    workflow_id: Optional[str] = None
    job_id: Optional[str] = None
    tags: Optional[Mapping[str, str]] = None
    priority: Optional[Priority] = None
    highlights: Optional[Sequence[Mapping[str, Any]]] = None
    link: Optional[str] = None
    notify_users: Optional[Sequence[str]] = None
    notify_channels: Optional[Sequence[str]] = None
    callback: Optional[str] = None
    waits_for_ms: Optional[int] = None
    auto_reject: Optional[Sequence[Mapping[str, Any]]] = None
    also_started_by: Optional[Sequence[str]] = None
    not_before: Optional[datetime.datetime] = None
    """The start time, with a time zone."""
    source: Optional[Mapping[str, Any]] = None
    """The commits that ship."""
    rollback: Optional[bool] = None
    """Whether the request deploys an older commit on purpose."""
    service: Optional[str] = None
    """The service to deploy. It needs a policy with an environment."""

    def to_json(
        self, default: Callable[[Any], Any] = refuse
    ) -> Dict[str, Any]:
        """The body of the request, without what was not given.

        `default` converts values of unsupported types, as in `json.dumps`.
        """
        fields = {
            camel(field.name): getattr(self, field.name)
            for field in dataclasses.fields(self)
            if getattr(self, field.name) is not None
        }
        body: Dict[str, Any] = plain(fields, default)
        if not self.rollback:
            body.pop("rollback", None)
        if self.timeout_ms is None:
            body["timeoutMs"] = None
        elif self.timeout_ms == 0:
            del body["timeoutMs"]
        return body


def camel(name: str) -> str:
    """`context_hash` as JSON has it: `contextHash`."""
    first, *rest = name.split("_")
    return first + "".join(word.capitalize() for word in rest)


@functools.lru_cache(maxsize=None)
def _hints(kind: type) -> Dict[str, Any]:
    return typing.get_type_hints(kind)


def _typed(hint: Any, value: Any) -> Any:
    if value is None:
        return None
    arguments = typing.get_args(hint)
    if typing.get_origin(hint) is Union:
        return _typed(arguments[0], value)
    if typing.get_origin(hint) is list:
        return [_typed(arguments[0], item) for item in value]
    if hint is datetime.datetime:
        return _moment(value)
    if isinstance(hint, type) and issubclass(hint, JsonObject):
        return hint(value)
    return value


def _moment(text: str) -> datetime.datetime:
    # Before Python 3.11 there is no Z, and a fraction has 3 or 6 digits.
    parts = re.fullmatch(r"(.{19})(?:\.(\d+))?Z", text)
    if parts is None:
        return datetime.datetime.fromisoformat(text)
    fraction = (parts[2] or "").ljust(6, "0")[:6]
    return datetime.datetime.fromisoformat(f"{parts[1]}.{fraction}+00:00")
