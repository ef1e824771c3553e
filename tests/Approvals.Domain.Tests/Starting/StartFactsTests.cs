using System.Reflection;
using Approvals.Domain.Holds;
using Approvals.Domain.Starting;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Starting;

public sealed class StartFactsTests
{
    private static readonly Guid Other = new(7, 0, 0, new byte[8]);
    private static readonly ApprovalCommand.Start Own = new(Rita, "own");
    private static readonly FreezeSet Frozen = new(1, [Incident]);
    private static readonly StartGroup Empty = new("production");
    private static readonly StartGroup Overtaken = Empty with { Newest = new GroupStart(Other, Start.AddMinutes(1), "other") };

    private static readonly Approval.Decided Unloaded =
        Given(Requested(Request() with { Concurrency = "production" }), Approved(Ann)).Decision();

    [Fact]
    public void Each_fact_prevents_a_start_although_the_state_does_not_carry_it()
    {
        var held = Empty with { Running = [new RunInProgress(Other, "other", Start, HadResult: false)] };

        RefusalOf(Unloaded, new(FreezeSet.None, Empty, null, null)).ShouldBeNull();
        RefusalOf(Unloaded, new(Frozen, Empty, null, null)).ShouldBe(RefusalCode.Frozen);
        RefusalOf(Unloaded, new(FreezeSet.None, Overtaken, null, null)).ShouldBe(RefusalCode.Superseded);
        RefusalOf(Unloaded, new(FreezeSet.None, held, null, null)).ShouldBe(RefusalCode.InProgress);
        RefusalOf(Unloaded, new(FreezeSet.None, Empty, "other", null)).ShouldBe(RefusalCode.AlreadyCollected);
        RefusalOf(Unloaded, new(FreezeSet.None, Empty, null, Start)).ShouldBe(RefusalCode.Expired);
    }

    [Fact]
    public void Facts_replace_what_the_state_carries()
    {
        var stale = Unloaded with { Freezes = Frozen, Group = Overtaken, CollectedBy = "other", RestoredAt = Start };

        RefusalOf(stale, new(FreezeSet.None, Empty, null, null)).ShouldBeNull();
    }

    [Fact]
    public void Start_redemption_and_release_cannot_be_decided_without_the_facts()
    {
        var loaded = Unloaded with { Freezes = FreezeSet.None, Group = Empty };
        ApprovalCommand[] commands =
        [
            Own,
            Own with { IsCollection = true },
            new ApprovalCommand.Redeem(Rita, "vault") { IsAudienceAllowed = true, TokenId = Other, KeyId = "key", LifetimeMs = 60_000 },
            new ApprovalCommand.ReleaseRun(Rita, Other, "The runner is gone."),
        ];

        foreach (var command in commands)
        {
            OrderRules.NeedsFacts(command).ShouldBeTrue();
            Should.Throw<InvalidOperationException>(() => Decider.Decide(Id, loaded, command, Start, freezes: FreezeSet.None));
        }
    }

    [Fact]
    public void Every_start_rule_requires_the_facts()
    {
        var rules = typeof(StartRules).GetMethods(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(rule => !rule.IsPrivate).ToList();
        var nullability = new NullabilityInfoContext();

        rules.ShouldNotBeEmpty();
        rules.Where(rule => !rule.GetParameters().Any(IsRequiredFacts)).Select(rule => rule.Name).ShouldBeEmpty();

        bool IsRequiredFacts(ParameterInfo parameter) =>
            parameter.ParameterType == typeof(StartFacts) && nullability.Create(parameter).WriteState == NullabilityState.NotNull;
    }

    private static RefusalCode? RefusalOf(Approval approval, StartFacts facts)
    {
        var code = StartRules.Judge(approval, facts, Start, Own).Refusal?.Code;
        (Decider.Decide(Id, approval, facts, Own, Start).Refusal?.Code).ShouldBe(code);
        return code;
    }
}
