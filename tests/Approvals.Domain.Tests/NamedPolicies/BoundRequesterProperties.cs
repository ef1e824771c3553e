using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Domain.Tests.NamedPolicies;

/// <summary>
/// Whatever a bound requester sends, it gets no approval that its policy would not have given. The judge reads the policy as it was written, and what happened, and
/// of the request only who asked and who started it. It uses none of the product's rules.
/// </summary>
public sealed class BoundRequesterProperties
{
    private static readonly int Histories = Rounds.Of(10_000);

    private static readonly string[] People = ["user:ann", "user:bob", "user:carl", "group:security", "service:ci", "service:bot"];

    private static readonly Caller[] Voters =
    [
        Ann.In(Security), Bob, Carl.In(Security), new(Principal.Service("bot"), [Security], Roles.Approver), new(Principal.Service("ci"), [], Roles.Approver | Roles.Requester),
    ];

    [Fact]
    [Trait("Tier", "CI")]
    public void Bound_requester_gets_no_approval_that_its_policies_would_not_have_given()
    {
        var (refused, approved) = (0, new Dictionary<Cause, int>());
        Rounds.Each(Histories, seed =>
        {
            var random = new Random(seed);
            List<NamedPolicy> policies = [.. Enumerable.Range(0, random.Next(1, 4)).Select(number => Some(random, number)).OfType<NamedPolicy>()];
            var caller = random.Next(4) == 0 ? Policies.Ci with { Self = Principal.Service("ci-2") } : Policies.Ci;
            // A deleted policy binds too.
            if (!policies.Exists(policy => Names(policy.Document, caller)))
                return;
            var draft = Draft(random);
            if (new PolicySet(policies).Ask(draft, caller).Request is not { } request)
            {
                refused++;
                return;
            }

            var under = policies.Single(policy => policy.Reference == request.Policy);
            (!under.IsDeleted && Names(under.Document, caller)).ShouldBeTrue();
            if (Decide(random, request, caller) is not Approval.Decided { Decision: { Outcome: Outcome.Approved, Cause: var cause } } approval)
                return;
            approved[cause] = approved.GetValueOrDefault(cause) + 1;
            // A requester may shorten the validity, but never extend it.
            var validity = new[] { under.Document.ValidForMs, draft.ValidForMs }.Min();
            WouldApprove(under.Document with { ValidForMs = validity }, approval).ShouldBeTrue();
        });

        // Otherwise the test would show nothing.
        refused.ShouldBeGreaterThan(Histories / 50);
        foreach (var cause in new[] { Cause.Votes, Cause.Timeout, Cause.Auto })
            approved.GetValueOrDefault(cause).ShouldBeGreaterThan(Histories / 500, cause.ToString());
    }

    private static bool Names(PolicyDocument policy, Caller caller) => policy.Requesters!.Any(name =>
        name == caller.Self.Text || name == "service:ci*" && caller.Self.Text.StartsWith("service:ci", StringComparison.Ordinal) || caller.Groups.Any(group => group.Text == name));

    private static bool WouldApprove(PolicyDocument policy, Approval.Decided approval)
    {
        var decision = approval.Decision;
        if (policy.RequireInitiator == true && approval.Request.Initiator is null || approval.ValidUntil != (policy.ValidForMs is { } valid ? decision.At.AddMilliseconds(valid) : null))
            return false;
        return decision.Cause switch
        {
            Cause.Timeout => policy.TimeoutAction == "approve" && decision.At - approval.CreatedAt >= TimeSpan.FromMilliseconds(policy.TimeoutMs.Milliseconds),
            // Every request is about production.
            Cause.Auto => policy.AutoApprove is { } condition && condition.Value!.Text == "\"production\"",
            _ => WouldApprove(policy, approval.Request, approval.Votes),
        };
    }

    private static bool WouldApprove(PolicyDocument policy, ApprovalRequest request, IReadOnlyList<Vote> votes)
    {
        if (votes.Count(vote => vote.Verdict == Verdict.Reject) >= (policy.RequireMinRejections ?? 1) || policy.RequireComment == true && votes.Any(vote => (vote.Comment ?? vote.Reason) is null))
            return false;
        var rules = policy.Stages?.Select(stage => stage!.Rules!.Single()!) ?? [new RuleSpec(policy.Approvers, policy.RequireMinApprovers)];
        var joined = (policy.Escalation ?? []).SelectMany(level => level!.To!);
        return rules.Select((rule, stage) => votes.Where(vote => vote.Stage == stage && vote.Verdict == Verdict.Approve).DistinctBy(vote => vote.By)
            .Count(vote => Counts(policy, rule.From is { Count: > 0 } names ? [.. names, .. joined] : null, request, vote.By)) >= (rule.Min ?? 1)).All(met => met);
    }

    /// <param name="names">Null: any person.</param>
    private static bool Counts(PolicyDocument policy, IReadOnlyList<string?>? names, ApprovalRequest request, Principal voter)
    {
        if (policy.AllowSelfApproval != true && (voter == request.Requester || voter == request.Initiator))
            return false;
        if (names is null)
            return voter.IsUser;
        return names.Contains(voter.Text) || voter.IsUser && names.Contains("group:security") && Voters.Single(known => known.Self == voter).Groups.Contains(Security);
    }

    private static Approval Decide(Random random, ApprovalRequest request, Caller caller)
    {
        var approval = Decider.Decide(Id, null, Create(request, by: caller), Start).After!;
        // Some vote again, as in the next stage.
        foreach (var voter in Voters.Concat(Voters).OrderBy(_ => random.Next()).Take(random.Next(1, 2 * Voters.Length)))
        {
            var verdict = random.Next(6) == 0 ? Verdict.Reject : Verdict.Approve;
            var vote = new ApprovalCommand.CastVote(voter, verdict) { Reason = verdict == Verdict.Reject ? "No" : null, Comment = random.Next(3) == 0 ? null : "Seen" };
            var at = new[] { Start.AddSeconds(30 * random.Next(1, 4)), approval.UpdatedAt }.Max();
            approval = Decider.Decide(Id, approval, vote, at, evidence: Presence.IfDue(approval, at)).After!;
        }

        var end = Start.AddHours(random.Next(2));
        return Decider.Decide(Id, approval, RunDueTimers(), end, evidence: Presence.IfDue(approval, end)).After!;
    }

    private static NamedPolicy? Some(Random random, int number)
    {
        var hasStages = random.Next(4) == 0;
        var document = new PolicyDocument
        {
            Requesters = random.Next(5) == 0 ? [] : [Pick(random, ["service:ci", "service:ci*", "group:builders", "service:other"])],
            Stages = hasStages ? [StageOf(random), StageOf(random)] : null,
            Approvers = hasStages ? null : PeopleOrNone(random),
            RequireMinApprovers = hasStages || random.Next(3) == 0 ? null : random.Next(1, 4),
            RequireMinRejections = random.Next(4) == 0 ? 2 : null,
            RequireComment = random.Next(4) == 0 ? true : null,
            RequireInitiator = random.Next(6) == 0 ? true : null,
            AllowSelfApproval = random.Next(4) == 0 ? true : null,
            TimeoutMs = TimeoutSpec.After(60_000 * random.Next(0, 5)),
            TimeoutAction = Pick(random, [null, "approve", "reject"]),
            Escalation = random.Next(5) == 0 ? [new EscalationSpec(20_000, ["user:bob"])] : null,
            AutoApprove = random.Next(5) == 0 ? Is(Pick(random, ["production", "staging"])) : null,
            ValidForMs = random.Next(3) == 0 ? 60_000 : null,
        };
        return PolicyValidator.Validate(document, new RequestDefaults()).Document is { } stored
            ? new NamedPolicy($"policy-{number}", 1, stored) { UpdatedAt = Start, UpdatedBy = Operator.Self, IsDeleted = random.Next(6) == 0 }
            : null;
    }

    private static CreateApprovalRequest Draft(Random random) => new()
    {
        Title = "Deploy",
        Context = new RawJson("""{"environment":"production"}"""),
        Policy = random.Next(3) == 0 ? $"policy-{random.Next(4)}" : null,
        WorkflowId = Pick(random, [null, "deploy", "DEPLOY"]),
        Approvers = random.Next(3) == 0 ? PeopleOrNone(random) : null,
        RequireMinApprovers = random.Next(3) == 0 ? random.Next(1, 3) : null,
        RequireMinRejections = random.Next(8) == 0 ? random.Next(1, 4) : null,
        RequireComment = random.Next(8) == 0 ? false : null,
        ValidForMs = random.Next(8) == 0 ? 60_000 * random.Next(1, 3) : null,
        AllowSelfApproval = random.Next(4) == 0 ? random.Next(2) == 0 : null,
        TimeoutMs = random.Next(4) == 0 ? TimeoutSpec.After(60_000) : default,
        TimeoutAction = random.Next(4) == 0 ? Pick(random, ["approve", "reject"]) : null,
        AutoApprove = random.Next(6) == 0 ? Is("production") : null,
        Initiator = random.Next(3) == 0 ? Pick(random, ["user:ann", "user:bob"]) : null,
        Escalation = random.Next(8) == 0 ? [new EscalationSpec(Pick(random, [1000, 20_000]), ["user:bob"])] : null,
        WaitsForMs = random.Next(4) == 0 ? 30_000 * random.Next(1, 5) : null,
    };

    private static Condition Is(string environment) => new() { Path = "/environment", Op = "eq", Value = new RawJson($"\"{environment}\"") };

    private static StageSpec StageOf(Random random) => new(null, [new RuleSpec(PeopleOrNone(random), random.Next(1, 3))]);

    private static string[]? PeopleOrNone(Random random) => random.Next(4) == 0 ? null : [.. People.OrderBy(_ => random.Next()).Take(random.Next(1, 4))];

    private static T Pick<T>(Random random, T[] values) => values[random.Next(values.Length)];
}
