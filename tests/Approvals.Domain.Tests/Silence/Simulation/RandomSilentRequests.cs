using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Silence.Simulation;

/// <summary>Generates requests that approve on timeout. They have few approvers, so that one absence can change the outcome.</summary>
internal static class RandomSilentRequests
{
    public static readonly Principal[] People = [Ann.Self, Bob.Self, Carl.Self, Dora.Self, Principal.User("emma"), Rita.Self];

    public static readonly Principal[] Groups = [Security, Legal];

    private static readonly Principal[] Names = [.. People, .. Groups];

    public static ApprovalRequest Next(Random random)
    {
        while (true)
        {
            var escalates = random.OneIn(4);
            List<Stage> stages = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => NextStage(random, escalates))];
            var request = Request(stages: stages, timeoutAction: TimeoutAction.Approve, rejections: random.Next(1, 3)) with
            {
                TimeoutMs = random.Pick([30_000, 120_000]),
                Escalation = escalates ? [new EscalationLevel(random.Next(1, 12) * 10_000, [random.Pick(Names)])] : [],
            };
            if (Reachability.IsReachable(request))
                return request;
        }
    }

    /// <summary>The oracle does not know how an escalation combines with alternatives or shared votes, so they never meet.</summary>
    private static Stage NextStage(Random random, bool escalates)
    {
        var stage = StageOf(NextRules(random)) with { IsMandatory = random.OneIn(20), TimeoutMs = random.OneIn(5) ? 90_000 : null };
        if (escalates)
            return stage;
        if (random.OneIn(6))
            return stage.WithSets([stage.Rules, NextRules(random)]);
        return stage with { ShareVotes = random.OneIn(4) };
    }

    private static Rule[] NextRules(Random random) => random.OneIn(4) ? [NextRule(random), NextRule(random)] : [NextRule(random)];

    private static Rule NextRule(Random random)
    {
        var count = random.OneIn(12) ? 0 : random.Next(1, 4);
        return new Rule([.. random.GetItems(Names, count).Distinct()], random.Pick([1, 1, 2]));
    }
}
