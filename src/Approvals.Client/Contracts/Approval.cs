using System.Text.Json;
using System.Text.Json.Serialization;

namespace Approvals.Client.Contracts;

/// <summary>
/// An approval as the service returns it. Times are in UTC. A person, a group or a program is written as a principal: <c>user:NAME</c>,
/// <c>group:NAME</c> or <c>service:NAME</c>.
/// </summary>
/// <remarks>Members are settable, because a generated JSON reader does not apply the default of an init-only member that is absent.</remarks>
public sealed record Approval
{
    /// <summary>The id that the service chose.</summary>
    public required Guid Id { get; init; }

    /// <summary>The number of events of this approval: 1, 2, 3 and so on, without gaps.</summary>
    public required int Version { get; init; }

    /// <summary>The version at which the open stage opened. A vote that carries it is refused (412) when another stage has opened since.</summary>
    public required int Revision { get; init; }

    /// <summary>Pending, or the outcome of the decision. It stays approved after an expiration or a revocation.</summary>
    public required ApprovalStatus Status { get; init; }

    /// <summary>
    /// The state when the server read the approval. Every response has it. Before you act, call
    /// <see cref="ApprovalsClient.EnsureApprovedAsync"/> instead of testing a value that you read earlier.
    /// </summary>
    public EffectiveStatus? EffectiveStatus { get; set; }

    /// <summary>The freeze or start time that delays the request; null if there is none.</summary>
    public Hold? Hold { get; set; }

    /// <summary>The freeze that keeps anything from starting under this approval, even after its use; null if there is none.</summary>
    public Hold? StartHold { get; set; }

    /// <summary>The start time that the requester chose; null if there is none.</summary>
    public DateTimeOffset? NotBefore { get; set; }

    /// <summary>The end of the start window that begins at <see cref="NotBefore"/>; null if there is none.</summary>
    public DateTimeOffset? WindowEnd { get; set; }

    /// <summary>The newer request of the concurrency group that has started, so that this one cannot; null if there is none.</summary>
    public Guid? SupersededBy { get; set; }

    /// <summary>The request whose run holds the concurrency group, so that a start waits; null if there is none.</summary>
    public Guid? Running { get; set; }

    /// <summary>What a workflow runs under the approval; null if the request does not say, and in lists.</summary>
    public Execution? Execution { get; set; }

    /// <summary>Whether the approval stopped being valid because a newer request has started. The server then calls it revoked.</summary>
    internal bool IsSuperseded => Status == ApprovalStatus.Approved && Revoked is null && SupersededBy is not null;

    /// <summary>Whether the approval is superseded because its commit is older than another one, and no person has approved it.</summary>
    internal bool IsOldBuild =>
        IsSuperseded && ChangeMark == ChangeMarks.GoesBack && Decision?.Cause is not (DecisionCauses.Votes or DecisionCauses.Override);

    /// <summary>Whether the request was approved before a freeze that keeps its action from starting.</summary>
    internal bool IsFrozen => Status == ApprovalStatus.Approved && (IsWaiting || StartHold is not null);

    /// <summary>One line about <see cref="Hold"/>, which says if the request will be rejected first; null if there is no hold.</summary>
    internal string? HoldText => (Hold ?? StartHold)?.Describe(Status == ApprovalStatus.Pending ? Deadline : null);

    /// <summary>Whether a wait for the decision continues: the request is pending, or a freeze covers its approval.</summary>
    internal bool IsWaiting => Status == ApprovalStatus.Pending
        || (Status == ApprovalStatus.Approved && EffectiveStatus == Contracts.EffectiveStatus.Pending);

    /// <summary>Whether the approval stopped being valid because it was erased. The server then calls it revoked.</summary>
    internal bool IsErased =>
        EffectiveStatus == Contracts.EffectiveStatus.Revoked && Revoked is null && Context.ValueKind == JsonValueKind.Null;

    /// <summary>Whether a waiting program cancelled the request, or revoked its unused approval. Neither is a person's answer.</summary>
    internal bool IsWithdrawn
    {
        get
        {
            if (Revoked is null)
                return Decision?.ReasonCode == ReasonCodes.Withdrawn;
            return CollectedAt is null && Revoked.ReasonCode == ReasonCodes.Withdrawn;
        }
    }

    /// <summary>The vote that requested changes; null for any other decision. Its reason is the feedback without the values.</summary>
    internal Vote? ChangeRequest =>
        Decision is { RequestsChanges: true } ? Votes.LastOrDefault(vote => vote.Verdict == Verdict.Reject) : null;

    /// <summary>The comments that the requester did not write, oldest first.</summary>
    internal IReadOnlyList<Comment> CommentsOfOthers => [.. Comments.Where(comment => comment.By != Requester)];

    /// <summary>The people behind the decision. If the last stage passed by silence, only the votes name them.</summary>
    internal IReadOnlyList<string> DecidedBy
    {
        get
        {
            if (Decision is { Outcome: ApprovalStatus.Approved, Cause: DecisionCauses.Timeout, By: [] })
                return [.. Votes.Where(vote => vote.Verdict == Verdict.Approve).Select(vote => vote.By)];
            return Decision?.By ?? [];
        }
    }

    /// <summary>One line of 1 to 200 characters; <c>(erased)</c> after the approval was erased.</summary>
    public required string Title { get; init; }

    /// <summary>Markdown; null when the request has none.</summary>
    public string? Description { get; set; }

    /// <summary>
    /// The requester's facts as they were sent: a JSON object, <c>{}</c> when there are none. A JSON null when <see cref="ContextOmitted"/> is
    /// true or the approval was erased.
    /// </summary>
    public JsonElement Context { get; set; } = JsonElement.Parse("{}");

    /// <summary>True for an item of a list whose context is over 8 KiB. <see cref="ApprovalsClient.GetAsync"/> returns the context.</summary>
    public bool ContextOmitted { get; set; }

    /// <summary><c>sha256:</c> and the lower-case hex SHA-256 of the context in RFC 8785 form.</summary>
    public string? ContextHash { get; set; }

    /// <summary>The workflow that the requester named; null when there is none.</summary>
    public string? WorkflowId { get; set; }

    /// <summary>The job that the requester named; null when there is none.</summary>
    public string? JobId { get; set; }

    /// <summary>The requester's tags, value by key.</summary>
    public IReadOnlyDictionary<string, string> Tags { get; set; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The principal that created the request: <c>user:NAME</c> or <c>service:NAME</c>.</summary>
    public required string Requester { get; init; }

    /// <summary>The person who started the run, as the requester says; null when nobody is named.</summary>
    public string? Initiator { get; set; }

    /// <summary>The other names of the users who started the run. They cannot vote.</summary>
    public IReadOnlyList<string> AlsoStartedBy { get; set; } = [];

    /// <summary>The excluded voters; null unless a service's request names starters.</summary>
    public Starters? Starters { get; set; }

    /// <summary>The verified CI job or pod that created the request; null if the requester used another credential.</summary>
    public Workload? Workload { get; set; }

    /// <summary>The named policy whose rules apply; null when the requester chose the rules.</summary>
    public PolicyReference? Policy { get; set; }

    /// <summary>The concurrency group, in which a newer request replaces an older one; null if there is none.</summary>
    public string? Concurrency { get; set; }

    /// <summary>What the request deploys, and where; null if the request is no deployment.</summary>
    public Deployment? Deployment
    {
        get;
        set
        {
            field = value;
            HasDeploymentMember = true;
        }
    }

    /// <summary>Whether the JSON had the member <c>deployment</c>, even if its value was null.</summary>
    internal bool HasDeploymentMember { get; private set; }

    /// <summary>Whether the request is in a concurrency group.</summary>
    internal bool HasGroup => Deployment is not null || Concurrency is not null;

    /// <summary>The fields that put the request in its group, as an error names them.</summary>
    internal string GroupFields => (Deployment, Concurrency) switch
    {
        ({ Instance: not null }, _) => "service and concurrency",
        (not null, null) => "service",
        _ => "concurrency",
    };

    /// <summary>The commits that ship; null if the requester reported none.</summary>
    public Source? Source { get; set; }

    /// <summary>Whether the requester says that the request is a rollback.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Rollback { get; set; }

    /// <summary>The name to show to people: the title, the service and the commit's subject. Null if it equals the title.</summary>
    public string? DisplayName { get; set; }

    /// <summary>One of <see cref="ChangeMarks"/> if the request takes commits away; otherwise null.</summary>
    public string? ChangeMark { get; set; }

    /// <summary>What people see first; empty when neither the requester nor the policy says it.</summary>
    public IReadOnlyList<Highlight> Highlights { get; set; } = [];

    /// <summary>The address of the run that asks; null when there is none.</summary>
    public string? Link { get; set; }

    /// <summary>How many milliseconds an approval counts; null: for ever.</summary>
    public long? ValidForMs { get; set; }

    /// <summary>Until when the approval counts; null when the request is not approved, or for ever.</summary>
    public DateTimeOffset? ValidUntil { get; set; }

    /// <summary>Null unless the approval was revoked. The status of a revoked approval stays approved, and <see cref="ValidUntil"/> is in the past.</summary>
    public Revocation? Revoked { get; set; }

    /// <summary>When the requester collected the approval to start the action; null if it has not.</summary>
    public DateTimeOffset? CollectedAt { get; set; }

    /// <summary>When an incomplete restore may have lost the use or revocation of this approval; null if there was none.</summary>
    public DateTimeOffset? RestoredAt { get; set; }

    /// <summary>True for a request of two-person administration. <see cref="CollectedAt"/> is then when its change was applied.</summary>
    public bool? Administration { get; set; }

    /// <summary>The latest result of the approved action; null until the requester reports it.</summary>
    public ReportedResult? Result { get; set; }

    /// <summary>How many attempts of the action have started. Every response has it.</summary>
    public int? Attempts { get; set; }

    /// <summary>True if another attempt has started since <see cref="Result"/>; otherwise null.</summary>
    public bool? Retrying { get; set; }

    /// <summary>Why each conditional stage applies or was skipped; null without conditional stages, and for an item of a list.</summary>
    public IReadOnlyList<StageRouting>? Routing { get; set; }

    /// <summary>The stages that applied but were skipped, and why; null if there are none, and for an item of a list.</summary>
    public IReadOnlyList<SkippedStage>? SkippedStages { get; set; }

    /// <summary>The reasons of the rejection rules that could not be evaluated.</summary>
    public IReadOnlyList<string> Unchecked { get; set; } = [];

    /// <summary>The audiences for which the approval was exchanged for a token; see <see cref="ApprovalsClient.RedeemAsync"/>.</summary>
    public IReadOnlyList<string> Redeemed { get; set; } = [];

    /// <summary>What those who approve may allow for later requests, and after the decision what they did; null when the policy offers nothing.</summary>
    public Allowance? Allowance { get; set; }

    /// <summary>The principals that the rules of all stages name, each once.</summary>
    public IReadOnlyList<string> Approvers { get; set; } = [];

    /// <summary>The stages in the order in which they open.</summary>
    public IReadOnlyList<Stage> Stages { get; set; } = [];

    /// <summary>Zero-based index of the open stage in <see cref="Stages"/>; after the decision, of the last one that was open.</summary>
    public int Stage { get; set; }

    /// <summary>The state of the open stage.</summary>
    public Progress? Progress { get; set; }

    /// <summary>The votes that count, oldest first. Retracted votes are not among them.</summary>
    public IReadOnlyList<Vote> Votes { get; set; } = [];

    /// <summary>The delegations that are in force, oldest first. Revoked ones are not among them.</summary>
    public IReadOnlyList<Delegation> Delegations { get; set; } = [];

    /// <summary>
    /// True for an item of a list when the reasons, comments and inputs of its votes and the reasons of its delegations are over 16 KiB together.
    /// Then all of these are null. <see cref="ApprovalsClient.GetAsync"/> returns them.
    /// </summary>
    public bool RemarksOmitted { get; set; }

    /// <summary>The comments, oldest first. Always empty for an item of a list; <see cref="ApprovalsClient.GetAsync"/> returns them.</summary>
    public IReadOnlyList<Comment> Comments { get; set; } = [];

    /// <summary>The values that an approver fills in.</summary>
    public IReadOnlyList<InputDefinition> Inputs { get; set; } = [];

    /// <summary>
    /// While the request is pending, a JSON object with the values that an approving vote has fixed. An absent value is a JSON null.
    /// </summary>
    public JsonElement? FixedInputs { get; set; }

    /// <summary>The priority that the requester chose.</summary>
    public Priority Priority { get; set; } = Priority.Normal;

    /// <summary>When the timeout action is taken; null for never. The value stays after the decision.</summary>
    public DateTimeOffset? Deadline { get; set; }

    /// <summary>What happens at <see cref="Deadline"/>.</summary>
    public TimeoutAction TimeoutAction { get; set; }

    /// <summary>How many escalation levels have been taken; 0 for none.</summary>
    public int EscalationLevel { get; set; }

    /// <summary>The decision; null while the approval is pending.</summary>
    public Decision? Decision { get; set; }

    /// <summary>When the request was created.</summary>
    public DateTimeOffset CreatedAt { get; set; }

    /// <summary>When the newest event happened.</summary>
    public DateTimeOffset UpdatedAt { get; set; }
}
