using Approvals.Domain.Allowances;
using Approvals.Domain.Conditions;
using Approvals.Domain.Holds;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Redeeming;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Stages;

namespace Approvals.Domain.Tests.Audit;

/// <summary>
/// One example of every event type with all fields set. Its stored form in the golden file must never change, because journals contain it.
/// </summary>
internal static class GoldenEvents
{
    public const string Salt = "00112233445566778899aabbccddeeff";

    private const string Context = """{ "environment": "production", "build": 4711, "costUsd": 12.50 }""";

    public static ApprovalRequest FullRequest { get; } = new()
    {
        Title = "Approve Production Deployment",
        Description = "Review *build* artefacts <now> & \"then\" – vote",
        Context = new RawJson(Context),
        ContextHash = HashOf(Context),
        WorkflowId = "production-deployment",
        JobId = "approval",
        Tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["team"] = "payments" },
        Requester = Rita.Self,
        Stages = [new Stage("security", [TwoOf(Security), OneOf(Legal)]), new Stage(null, [new Rule([], 1)])],
        RequireMinRejections = 2,
        AllowSelfApproval = true,
        RequireComment = true,
        TimeoutMs = 1_800_000,
        TimeoutAction = TimeoutAction.Escalate,
        Escalation = [new EscalationLevel(900_000, [Carl.Self]), new EscalationLevel(null, [Legal])],
        RemindBeforeMs = [300_000],
        AutoApprove = new Condition
        {
            All =
            [
                new Condition { Path = "/environment", Op = "eq", Value = new RawJson("\"staging\"") },
                new Condition { Not = new Condition { Any = [new Condition { Path = "/hold", Op = "exists" }] } },
            ],
        },
        Inputs =
        [
            new InputDefinition { Name = "ticket", Label = "Change ticket", Pattern = "^CHG-[0-9]+$", Required = true },
            new InputDefinition { Name = "window", Type = InputType.Choice, Choices = ["day", "night"] },
            new InputDefinition { Name = "count", Type = InputType.Number },
            new InputDefinition { Name = "sure", Type = InputType.Boolean },
        ],
        Priority = Priority.Critical,
        NotifyUsers = ["tech-lead@company.com"],
        NotifyChannels = ["slack", "webhook"],
        Callback = "deployments",
    };

    public static IReadOnlyList<(string Name, RecordedEvent Recorded)> All { get; } =
    [
        ("requested", By(Rita, new ApprovalEvent.Requested(Id, FullRequest, Start.AddMinutes(30), ConditionEvaluator.Evaluate(FullRequest.AutoApprove!, FullRequest.Context)))),
        ("vote-cast", By(Ann, new ApprovalEvent.VoteCast(Ann.Self, Bob.Self, Verdict.Approve)
        {
            Reason = "Tested",
            Comment = "Looks <fine>",
            Inputs = new RawJson("""{"ticket":"CHG-1"}"""),
            Stage = 0,
            Principals = [Security, Bob.Self],
            Delegators = [Bob.Self],
        })),
        ("vote-retracted", By(Ann, new ApprovalEvent.VoteRetracted(Ann.Self, 1))),
        ("delegated", By(Ann, new ApprovalEvent.Delegated(Ann.Self, Bob.Self, "On holiday", [Ann.Self, Security]) { Automatic = true })),
        ("delegation-revoked", By(Ann, new ApprovalEvent.DelegationRevoked(Ann.Self, Bob.Self))),
        ("commented", By(Ann, new ApprovalEvent.Commented(Ann.Self, "Which build?\nThe \"last\" one?"))),
        ("reminded", WithoutActor(new ApprovalEvent.Reminded([Ann.Self, Security], 1, true))),
        ("stage-opened", WithoutActor(new ApprovalEvent.StageOpened(1))),
        ("escalated", WithoutActor(new ApprovalEvent.Escalated(1, [Carl.Self], EscalationTrigger.Unreachable, Start.AddHours(1)))),
        ("decided", WithoutActor(new ApprovalEvent.Decided(Outcome.Rejected, Cause.Timeout, [Ann.Self]) { Reason = "Too risky", Inputs = new RawJson("{}") })),
        ("started", By(Rita, new ApprovalEvent.Started(ReportsResult: true))),
        ("redeemed", By(Rita, new ApprovalEvent.Redeemed(new Redemption("vault", Id, "key-1", Start, Start.AddMinutes(5))))),
        ("revoked", By(Ann, new ApprovalEvent.Revoked(Ann.Self, "Wrong build"))),
        ("result-reported", By(Rita, new ApprovalEvent.ResultReported(ResultOutcome.Failed, 3, "Disk full", "https://ci.example.com/1"))),
        ("allowance-used", By(Rita, new ApprovalEvent.AllowanceUsed(Id))),
        ("allowance-ended", By(Ann, new ApprovalEvent.AllowanceEnded(AllowanceEnd.Person))),
        ("erased", By(Operator, new ApprovalEvent.Erased([1, 2, 3], "Asked to be forgotten"))),
        ("pseudonymized", By(Operator, new ApprovalEvent.Pseudonymized(Ann.Self, Principal.User("(erased 0a1b2c3d)")))),
        ("held", WithoutActor(new ApprovalEvent.Held(
            new ReadyState(
                new ApprovalGrounds(Cause.Votes, [Ann.Self])
                {
                    Reason = "Tested",
                    Inputs = new RawJson("{}"),
                    Grants = new AllowanceGrant(2, 60_000),
                    Allowance = Id,
                },
                new Hold(HoldKind.Freeze, "Incident", Start.AddHours(1), Ready: true),
                Id),
            Start.AddHours(2)))),
        ("hold-changed", WithoutActor(new ApprovalEvent.HoldChanged(new Hold(HoldKind.StartTime, null, Start, Ready: true), null))),
        ("reopened", WithoutActor(new ApprovalEvent.Reopened(Start.AddHours(1)))),
        ("exempted", By(Operator, new ApprovalEvent.Exempted(Operator.Self, "Hotfix", [Id]))),
        ("run-released", By(Operator, new ApprovalEvent.RunReleased(Id, "The runner was shut down."))),
    ];

    private static RecordedEvent By(Caller caller, ApprovalEvent happened) => new()
    {
        ApprovalId = Id,
        Version = 3,
        At = Start.AddMilliseconds(120),
        Actor = caller.Self,
        Channel = Channel.Web,
        Address = "192.0.2.1",
        Key = new IdempotencyRecord("scope", "digest"),
        Event = happened,
    };

    private static RecordedEvent WithoutActor(ApprovalEvent happened) => new()
    {
        ApprovalId = Id,
        Version = 3,
        At = Start.AddMilliseconds(120),
        Actor = null,
        Channel = null,
        Address = null,
        Key = null,
        Event = happened,
    };
}
