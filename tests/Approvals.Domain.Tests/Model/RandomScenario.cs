using Approvals.Domain.Inputs;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Domain.Tests.Model;

/// <summary>A policy and a sequence of commands.</summary>
internal sealed record RandomScenario(ReferencePolicy Plan, IReadOnlyList<ModelAction> Moves)
{
    public static readonly string[] People = ["user:ann", "user:bob", "user:carl", "user:dora", "user:rita", "user:olga"];

    public static readonly string[] Targets = [.. People, "group:security"];

    public const string Requester = "user:rita";

    public const string Operator = "user:olga";

    public ApprovalRequest Request() => Some.Request() with
    {
        Stages = Plan.Stages,
        RequireMinRejections = Plan.Rejections,
        AllowSelfApproval = Plan.SelfApproval,
        TimeoutMs = Plan.TimeoutMs,
        TimeoutAction = Plan.Action,
        Escalation = Plan.Escalation,
        RemindBeforeMs = Plan.Reminders,
        Inputs = [new InputDefinition { Name = "amount", Type = InputType.Number, Default = "5000" }],
        FixesInputs = true,
    };

    /// <summary>The events before the commands. Two other people use all but one of the allowed comments, retractions and delegations.</summary>
    public static IEnumerable<RecordedEvent> EventsNearLimits(Approval approval)
    {
        var (xaver, yara) = (Principal.User("xaver"), Principal.User("yara"));
        IEnumerable<ApprovalEvent> events =
        [
            .. Enumerable.Range(0, Limits.Comments - 1).Select(_ => new ApprovalEvent.Commented(xaver, "-") { CouldVote = false }),
            .. Enumerable.Range(0, Limits.Retractions - 1).SelectMany(_ => new ApprovalEvent[]
            {
                new ApprovalEvent.VoteCast(xaver, null, Verdict.Approve) { Stage = 0, Principals = [], Delegators = [] }, new ApprovalEvent.VoteRetracted(xaver, 0),
            }),
            .. Enumerable.Range(0, Limits.Delegations - 1).SelectMany(_ => new ApprovalEvent[]
            {
                new ApprovalEvent.Delegated(xaver, yara, null, []), new ApprovalEvent.DelegationRevoked(xaver, yara),
            }),
        ];
        return events.Select((happened, i) => new RecordedEvent
        {
            ApprovalId = approval.Id,
            Version = approval.Version + i + 1,
            At = approval.CreatedAt,
            Actor = xaver,
            Channel = Channel.Api,
            Address = null,
            Key = null,
            Event = happened,
        });
    }

    public IReadOnlyList<string> GroupsOf(ModelAction move) => move.LeftGroups ? [] : GroupsOf(move.Who);

    public IReadOnlyList<string> GroupsOf(int who) =>
        Plan.Memberships[who] switch { 0 => [], 1 => ["group:security"], 2 => ["group:legal"], _ => ["group:security", "group:legal"] };

    /// <summary>The server is unavailable during the longest pause between two commands.</summary>
    public static bool FollowsOutage(ModelAction move) => move.Minutes > 30;

    /// <summary>Everyone is present.</summary>
    public SilenceEvidence EvidenceAt(DateTimeOffset now, ModelAction move) => new()
    {
        AvailableSince = FollowsOutage(move) ? now : Start,
        People = [.. People.Select((name, who) => CallerOf(name, GroupsOf(who)))],
    };

    private static Caller CallerOf(string name, IReadOnlyList<string> groups) =>
        new(Principal.Parse(name), [.. groups.Select(Principal.Parse)], RolesOf(name));

    public static Roles RolesOf(string person) => person switch
    {
        Operator => Roles.Operator,
        Requester => Roles.Requester | Roles.Approver,
        "user:dora" => Roles.Approver | Roles.Auditor,
        _ => Roles.Approver,
    };

    public ApprovalCommand CommandOf(ModelAction move, Approval approval)
    {
        var caller = CallerOf(People[move.Who], GroupsOf(move));
        ApprovalCommand command = move.Kind switch
        {
            ModelActionKind.Approve => Commands.Approve(caller, inputs: move.Amount is null ? null : $"{{\"amount\":{move.Amount}}}"),
            ModelActionKind.Reject => Commands.Reject(caller),
            ModelActionKind.Retract => Commands.Retract(caller),
            ModelActionKind.Delegate => Commands.DelegateTo(caller, Principal.Parse(Targets[move.To])),
            ModelActionKind.RevokeDelegation => Commands.RevokeDelegation(caller),
            ModelActionKind.Comment => Commands.Comment(caller),
            ModelActionKind.Remind => Commands.Remind(caller),
            ModelActionKind.Cancel => Commands.Cancel(caller),
            ModelActionKind.Override => Commands.Override(caller, move.To % 2 == 0 ? Outcome.Approved : Outcome.Rejected),
            ModelActionKind.Erase => Commands.Erase(caller),
            _ => Commands.RunDueTimers(),
        };
        return command with
        {
            IfMatch = move.Guard switch { 1 => [approval.Version], 2 => [approval.Version + 50], _ => null },
            Revision = move.Guard switch { 3 => approval.Revision, 4 => approval.Revision + 50, _ => null },
            Key = move.Key == 0 ? null : new IdempotencyKey("k", ScopeOf(move), BodyOf(move)),
        };
    }

    public static string ScopeOf(ModelAction move) => $"{move.Who}/{move.Kind}/{move.Key}";

    public static string BodyOf(ModelAction move) => $"{move.To}/{move.Amount}";

    public override string ToString() =>
        $"{string.Join(" | ", Plan.Stages.Select(stage => string.Join(" & ", stage.Rules.Select(rule => $"{rule.Min} of [{string.Join(',', rule.From)}]"))))}; "
        + $"rejections {Plan.Rejections}, self {Plan.SelfApproval}, timeout {Plan.TimeoutMs} {Plan.Action}, reminders [{string.Join(',', Plan.Reminders)}], "
        + $"escalation {string.Join(" then ", Plan.Escalation.Select(level => $"{level.AfterMs}:[{string.Join(',', level.To)}]"))}, "
        + $"groups [{string.Join(',', Plan.Memberships)}]\n{string.Join('\n', Moves)}";
}
