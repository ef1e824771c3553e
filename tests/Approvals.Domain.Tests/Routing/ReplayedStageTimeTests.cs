using System.Text.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Routing;

/// <summary>A draft that approves on timeout gives each stage its full time.</summary>
public sealed class ReplayedStageTimeTests
{
    [Theory]
    [InlineData(4, ReplayChange.ApprovesRejected)]
    [InlineData(6, ReplayChange.ChangesTerms)]
    public void Rejection_after_ten_minutes_is_overtaken_only_if_both_stages_have_passed(int minutes, ReplayChange change)
    {
        var request = Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self))]);
        var past = Given(Requested(request), Minutes(10), Rejected(Ann)).Decision();

        Replay(past, minutes).ShouldNotBeNull().Change.ShouldBe(change);
    }

    [Theory]
    [InlineData(6, ReplayChange.ApprovesRejected)]
    [InlineData(8, ReplayChange.ChangesTerms)]
    public void Vote_restarts_the_time(int minutes, ReplayChange change)
    {
        var request = Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self))]);
        var past = Given(Requested(request), Minutes(3), Approved(Ann), Minutes(7), Rejected(Bob)).Decision();

        Replay(past, minutes).ShouldNotBeNull().Change.ShouldBe(change);
    }

    private static ReplayDifference? Replay(Approval past, int minutes)
    {
        var json = $$"""
            {"stages":[{"rules":[{"from":["user:ann"]}]},{"rules":[{"from":["user:bob"]}]}],
             "timeoutAction":"approve","timeoutMs":{{minutes * 60_000}}}
            """;
        var draft = PolicyValidator.Validate(JsonSerializer.Deserialize(json, DomainJson.Compact.PolicyDocument)!, new RequestDefaults());
        return ReplayDifference.Of(past, draft.Document.ShouldNotBeNull(), new RequestDefaults(), MinimumPolicy.None);
    }
}
