using System.Collections.ObjectModel;
using System.Text.Json.Serialization;
using Approvals.Common.Checkouts;
using Approvals.Common.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Highlights;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Requests;

/// <summary>
/// What was asked, by whom and under which policy. It was checked by <c>CreateRequestValidator</c>, and only an erasure changes it.
/// </summary>
public sealed record ApprovalRequest
{
    /// <summary>One line of at most <see cref="TextRules.MaxTitle"/> characters.</summary>
    public required string Title { get; init; }

    /// <summary>Markdown of several lines.</summary>
    public string? Description { get; init; }

    /// <summary>The facts of the request: a JSON object, exactly as it was sent.</summary>
    public RawJson Context { get; init; } = RawJson.EmptyObject;

    /// <summary><c>sha256:</c> and the lower-case hex SHA-256 of the context in RFC 8785 form.</summary>
    public required string ContextHash { get; init; }

    /// <summary>The name of the workflow that asks. The operator's minimum policy and the comparison with earlier requests depend on it.</summary>
    public string? WorkflowId { get; init; }

    /// <summary>The requester's own id for the job that waits.</summary>
    public string? JobId { get; init; }

    /// <summary>Null unless a workflow of version 0.6.0 or later runs commands under the approval.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Execution? Execution { get; init; }

    /// <summary>Null unless the requester reported its commits.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Source? Source { get; init; }

    /// <summary>True if the requester says that it goes back to an older version on purpose.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRollback { get; init; }

    /// <summary>At most <c>CreateRequestValidator.MaxTags</c>, by which lists can be filtered.</summary>
    public IReadOnlyDictionary<string, string> Tags { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Who created the request.</summary>
    public required Principal Requester { get; init; }

    /// <summary>
    /// The person who started the program that asks, as the program says. Null if it says nobody, and if a person asked: see <see cref="StartedBy"/>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Principal? Initiator { get; init; }

    /// <summary>Who the initiator is under any name; null if only the name is known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? InitiatorPerson { get; init; }

    /// <summary>The person who had <see cref="Initiator"/> as a login at the creation. Null for none, and before version 0.8.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Principal? LoginOwner { get; init; }

    /// <summary>
    /// The other starters, as the requester named them; null if there are none. They are excluded through <see cref="OtherStarters"/>,
    /// which version 0.4.0 enforces too.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Principal>? AlsoStartedBy { get; init; }

    /// <summary>Each own or inherited starter with the people whom it matched. Null for none, and before version 0.5.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<StarterMatch>? StarterMatches { get; init; }

    /// <summary>
    /// Other users who started the run, an excluded agent owner, and the requester's and initiator's other names that the request lists
    /// as approvers. Null if there are none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonPropertyName("starterNames")]
    public IReadOnlyList<Principal>? OtherStarters { get; init; }

    /// <summary>Null unless the requester authenticated with a workload token.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Workload? Workload { get; init; }

    /// <summary>The facts that the conditions saw. Null if no condition uses facts, and after an erasure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CreationFacts? Facts { get; init; }

    /// <summary>The named policy that set the rules; null if the requester chose them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PolicyReference? Policy { get; init; }

    /// <summary>Names the group in which a newer request replaces this one, and in which runs start in order. Null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Concurrency { get; init; }

    /// <summary>The environment that the named policy had at the creation; null for none. It is set even without a deployment.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Environment { get; init; }

    /// <summary>Null unless the request has an <see cref="Environment"/> and names a service.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Deployment? Deployment { get; init; }

    /// <summary>Null unless the named policy promotes from another environment. A nested request has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Promotion? Promotion { get; init; }

    /// <summary>True if a deployment runs from a checkout that a person has edited. Such a run is not a run of its commit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasLocalEdits { get; init; }

    /// <summary>The commit of the source; null if there is none. An erasure keeps it only for a deployment.</summary>
    [JsonIgnore]
    public string? Commit => Source?.Head.Id ?? Deployment?.Commit;

    /// <summary>Identifies what the action changes; null if the request does not say. It is for comparisons, and not for people.</summary>
    [JsonIgnore]
    public string? Target => Deployment?.Target() ?? Concurrency;

    /// <summary>True if the runs of all requesters and workflows start in one order. The named policy sets this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SharesConcurrency { get; init; }

    /// <summary>
    /// A Unix time in milliseconds that orders the request after all earlier ones. Null unless the request has a concurrency, and the
    /// database's clock had been set back behind the creation of another request.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? OrderTimeMs { get; init; }

    /// <summary>How long an approval is valid, in milliseconds from the decision; null for no limit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ValidForMs { get; init; }

    /// <summary>True if the requester chose a shorter <see cref="ValidForMs"/> than the named policy sets.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOwnValidity { get; init; }

    /// <summary>What the people who approve may allow for later requests like this one. Null: nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AllowanceOffer? Allowance { get; init; }

    /// <summary>What people see first, at most <c>HighlightSpecReader.MaxHighlights</c>. Null: the service chooses.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Highlight>? Highlights { get; init; }

    /// <summary>True if the named policy chose the highlights. A requester's own highlights never stand in for the other values.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasPolicyHighlights { get; init; }

    /// <summary>The labels and formats of the policy's form; null if it has none. They affect only how the context is shown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<FieldFormat>? Form { get; init; }

    /// <summary>The address of the run that asks, with http or https. Null: none was given.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Link { get; init; }

    /// <summary>The stages that apply, in the order in which they open. Only a request that is decided automatically can have none.</summary>
    public required IReadOnlyList<Stage> Stages { get; init; }

    /// <summary>How many rejections end the approval as rejected.</summary>
    public int RequireMinRejections { get; init; } = 1;

    /// <summary>True if the requester, and who started the run, may vote.</summary>
    public bool AllowSelfApproval { get; init; }

    /// <summary>True if an account cannot vote after an operator's link has reset it. The named policy sets this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ExcludesResetAccounts { get; init; }

    /// <summary>True if no operator may override the request or replace its approvers. The named or minimum policy sets this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ForbidsOverride { get; init; }

    /// <summary>How recently a person must have signed in to approve, delegate or override. The named policy sets this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? MaxSignInAgeMs { get; init; }

    /// <summary>Set only for a request of two-person administration.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AdministrationMark? Administration { get; init; }

    /// <summary>True if every vote needs a comment or a reason.</summary>
    public bool RequireComment { get; init; }

    /// <summary>Milliseconds until the timeout action is taken; null means never.</summary>
    public long? TimeoutMs { get; init; }

    /// <summary>How long whoever asked waits for the decision, in milliseconds from the creation. The request then ends, even if <see cref="TimeoutMs"/> is longer. Null: as long as people have time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? WaitsForMs { get; init; }

    /// <summary>The start time, until which the request is held. Only votes or an override approve such a request.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? NotBefore { get; init; }

    /// <summary>
    /// The sum of <see cref="NotBefore"/> and <see cref="ValidForMs"/>, after which nothing is approved or started. Null if either is
    /// missing, and for a request that was created by version 0.5.0, or by version 0.6.0 beside it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? WindowEnd { get; init; }

    /// <summary>What happens at the timeout.</summary>
    public TimeoutAction TimeoutAction { get; init; } = TimeoutAction.Reject;

    /// <summary>In the order in which the levels are taken.</summary>
    public IReadOnlyList<EscalationLevel> Escalation { get; init; } = [];

    /// <summary>When reminders are sent, in milliseconds before the deadline.</summary>
    public IReadOnlyList<long> RemindBeforeMs { get; init; } = [];

    /// <summary>If the context meets this condition, the request is approved when it is created. Null: people decide.</summary>
    public Condition? AutoApprove { get; init; }

    /// <summary>The rules that reject the request when it is created; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<AutoRejectRule>? AutoReject { get; init; }

    /// <summary>The results of the stage conditions and of <see cref="AutoReject"/>; null if the request has neither.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RoutingResult? Routing { get; init; }

    /// <summary>The result of <see cref="AutoApprove"/> from the validation. It is neither stored nor sent to other nodes.</summary>
    internal EvaluatedCondition? EvaluatedAutoApproval { get; init; }

    /// <summary>The values that people fill in when they vote.</summary>
    public IReadOnlyList<InputDefinition> Inputs { get; init; } = [];

    /// <summary>True if the request has inputs that follow <see cref="Agreement.AgreedInputs"/>. Before 0.4.0, the deciding vote's inputs won.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FixesInputs { get; init; }

    /// <summary>True if the arguments of the request's tool call fix at least one input. Versions before 0.7.0 never set it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FixesArguments { get; init; }

    /// <summary>True if a string argument fixes another type, or the reverse. Versions before 0.8.0 never set it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ConvertsArguments { get; init; }

    /// <summary>How urgent the approval is.</summary>
    public Priority Priority { get; init; } = Priority.Normal;

    /// <summary>E-mail addresses that are notified besides the approvers.</summary>
    public IReadOnlyList<string> NotifyUsers { get; init; } = [];

    /// <summary>Some of <see cref="RequestDefaults.KnownChannels"/>.</summary>
    public IReadOnlyList<string> NotifyChannels { get; init; } = [];

    /// <summary>The name of a configured webhook that is notified; null for none.</summary>
    public string? Callback { get; init; }

    /// <summary>
    /// The W3C <c>traceparent</c> of the job that asked. Deliveries pass it on, and the decision is recorded in that trace. Null: no trace was sent.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? TraceParent { get; init; }

    /// <summary>Milliseconds from the creation to the first deadline; null means never.</summary>
    [JsonIgnore]
    public long? FirstDeadlineMs => TimeoutIn(0) is not { } timeout || WaitsForMs < timeout ? WaitsForMs : timeout;

    /// <summary>True if a condition reads a claim, including the condition of a stage that does not apply.</summary>
    [JsonIgnore]
    public bool UsesClaims => Conditions().Any(condition => condition.UsesClaims());

    /// <summary>True if a mandatory stage applies, so that no rule or allowance can approve the request.</summary>
    [JsonIgnore]
    public bool HasMandatoryStage => Stages.Any(stage => stage.IsMandatory);

    /// <summary>The person who started what asks; null if nobody is known.</summary>
    [JsonIgnore]
    public Principal? StartedBy => Initiator ?? (Requester.IsUser ? Requester : null);

    /// <summary>The name under which the initiator is notified; null if there is no initiator.</summary>
    [JsonIgnore]
    public Principal? NotifiedInitiator => LoginOwner ?? Initiator;

    /// <summary>All conditions of the request, including those of the stages that do not apply.</summary>
    public IEnumerable<Condition> Conditions() => (AutoReject ?? []).Select(rule => rule.When)
        .Concat((Routing?.Stages ?? []).Select(stage => stage.When))
        .Concat((Routing?.Rules ?? []).Select(rule => rule.When))
        .Concat(AutoApprove is null ? [] : [AutoApprove]);

    /// <summary>False if quiet hours and digests must not hold messages, because an unread request could be approved.</summary>
    public bool AllowsHeldMessages() => TimeoutAction != TimeoutAction.Approve;

    /// <summary>True if the request or one of its stages has a timeout.</summary>
    public bool HasTimeout() => TimeoutMs is not null || Stages.Any(stage => stage.TimeoutMs is not null);

    /// <summary>The timeout in force in a stage: its own, that of the last earlier stage that has one, or the request's.</summary>
    public long? TimeoutIn(int stage)
    {
        for (var index = Math.Min(stage, Stages.Count - 1); index >= 0; index--)
        {
            if (Stages[index].TimeoutMs is { } own)
                return own;
        }

        return TimeoutMs;
    }

    /// <summary>For each of <see cref="Stages"/>, its position among all stages of the policy.</summary>
    public IEnumerable<int> PolicyPositions()
    {
        List<int> omitted = [.. Routing?.SkippedStages ?? []];
        return Enumerable.Range(0, Stages.Count + omitted.Count).Except(omitted);
    }

    /// <summary>The principals that the rules of all stages name, once for each time that they are named.</summary>
    public IEnumerable<Principal> NamedInRules() =>
        Stages is [{ Rules: [var only] }] ? only.Named() : Stages.SelectMany(stage => stage.Rules).SelectMany(rule => rule.Named());

    /// <summary>The principals that the rules and the escalation levels name, with repeats.</summary>
    public IEnumerable<Principal> Listed() =>
        Escalation.Count == 0 ? NamedInRules() : NamedInRules().Concat(Escalation.SelectMany(level => level.To));

    /// <summary>True if this principal asked, or started what asks, and the request does not allow self-approval.</summary>
    public bool KeepsFromDeciding(Principal principal) => KeepsFromDeciding(principal.Text);

    /// <inheritdoc cref="KeepsFromDeciding(Principal)"/>
    public bool KeepsFromDeciding(string principal) => !AllowSelfApproval && (principal == Requester.Text || principal == Initiator?.Text || OtherStarters?.Any(name => name.Text == principal) == true);

    /// <summary>How many files of the requester's checkout differ from its commit; null if the request does not say.</summary>
    public int? UncommittedCount() => Source?.UncommittedCount ?? ReadCheckout()?.UncommittedCount;

    internal bool ReportsLocalEdits() => Source?.UncommittedCount > 0 || ReadCheckout()?.HasLocalEdits == true;

    private CheckoutReport? ReadCheckout() => CheckoutReport.Read(Context.Parse().Member(CheckoutReport.Member));
}
