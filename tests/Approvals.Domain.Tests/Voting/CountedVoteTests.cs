using Approvals.Domain.Participants;
using Approvals.Domain.Policy;

namespace Approvals.Domain.Tests.Voting;

public sealed class CountedVoteTests
{
    [Fact]
    public void Member_of_two_groups_counts_for_the_rule_that_nobody_else_fills() =>
        Counted(Given(Asking(StageOf(OneOf(Legal), OneOf(Security))), Approved(Ann.In(Legal, Security)), Approved(Bob.In(Legal))))
            .ShouldBe(["ann as security in (0, 1)", "bob as legal in (0, 0)"]);

    [Fact]
    public void Rejection_and_surplus_approval_have_no_place_and_keep_their_order()
    {
        var request = Request(stages: [StageOf(OneOf(Legal), OneOf(Security))], rejections: 2);

        Counted(Given(Requested(request), Rejected(Ann.In(Legal)), Minutes(1), Approved(Bob.In(Legal)), Approved(Carl.In(Legal))))
            .ShouldBe(["ann as legal", "bob as legal in (0, 0)", "carl as legal"]);
    }

    [Fact]
    public void Votes_count_in_the_alternative_that_lacks_the_fewest_and_then_has_the_most()
    {
        var stage = StageOf().WithSets([[OneOf(Security)], [new Rule([Legal], 3)]]);
        var scenario = Given(Asking(stage), Approved(Ann.In(Legal)));

        Counted(scenario).ShouldBe(["ann as legal"]);
        Counted(scenario.When(Approved(Bob.In(Legal)))).ShouldBe(["ann as legal in (1, 0)", "bob as legal in (1, 0)"]);
    }

    [Fact]
    public void Earlier_vote_appears_only_in_a_stage_that_shares_votes()
    {
        var first = StageOf(OneOf(Ann.Self));
        var second = StageOf(OneOf(Legal), TwoOf(Security));
        var vote = Approved(Ann.In(Legal, Security));

        Counted(Given(Asking(first, second), vote)).ShouldBeEmpty();
        Counted(Given(Asking(first, second with { ShareVotes = true }), vote))
            .ShouldBe(["ann as legal in (0, 0)", "ann as security in (0, 1)"]);
    }

    [Fact]
    public void Rule_for_anyone_needs_no_principal() =>
        Counted(Given(Asking(StageOf(OneOf(), OneOf(Legal))), Approved(Ann), Approved(Bob))).ShouldBe(["ann in (0, 0)", "bob"]);

    [Fact]
    public void Own_name_goes_before_a_group() =>
        Counted(Given(Asking(StageOf(OneOf(Legal, Ann.Self))), Approved(Ann.In(Legal)))).ShouldBe(["ann as ann in (0, 0)"]);

    [Fact]
    public void Delegated_right_is_used_only_without_an_own_right()
    {
        PastStep[] delegated = [Requested(Request(from: [Legal], escalation: [Level(5, Bob.Self)])), DelegatedTo(Ann.In(Legal), Bob)];

        Counted(Given([.. delegated, Approved(Bob)])).ShouldBe(["bob as legal for ann in (0, 0)"]);
        Counted(Given([.. delegated, Minutes(5), Approved(Bob)])).ShouldBe(["bob as bob in (0, 0)"]);
        Counted(Given([.. delegated, Minutes(5), Approved(Bob.In(Legal))])).ShouldBe(["bob as legal in (0, 0)"]);
    }

    private static PastStep Asking(params Stage[] stages) => Requested(Request(stages: stages));

    private static List<string> Counted(Scenario scenario) => [.. CountedVote.InOpenStage(scenario.Approval!).Select(Describe)];

    private static string Describe(CountedVote vote) =>
        vote.Vote.By.Name + Part("as", vote.Principal?.Name) + Part("for", vote.OnBehalfOf?.Name) + Part("in", vote.Place?.ToString());

    private static string Part(string word, string? value) => value is null ? "" : $" {word} {value}";
}
