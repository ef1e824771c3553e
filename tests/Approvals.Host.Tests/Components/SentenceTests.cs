using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;
using Approvals.Web.Components;

namespace Approvals.Host.Tests.Components;

public sealed class SentenceTests
{
    private static readonly Principal Finance = Principal.Group("finance");

    [Fact]
    public void Principals_stay_separate_parts_when_sentences_are_nested()
    {
        var inner = Sentence.Of($"{2} people from {Finance}");

        var sentence = Sentence.Of($"Waiting for {inner}.");

        sentence.Parts.ShouldBe([new("Waiting for 2 people from ", null), new(null, Finance), new Sentence.Part(".", null)]);
        sentence.ToText(ShownNames.Alone).ShouldBe("Waiting for 2 people from finance (group).");
    }

    [Fact]
    public void Capitalizing_never_changes_a_name()
    {
        Sentence.Of($"ask {Finance}").Capitalized().ToString().ShouldBe("Ask finance (group)");
        Sentence.Of($"{Finance} votes").Capitalized().ToString().ShouldBe("finance (group) votes");
    }

    [Theory]
    [InlineData(4, "a, b, c and d")]
    [InlineData(3, "a, b and 2 more")]
    public void Shortened_list_counts_the_names_that_it_omits(int most, string expected) =>
        Sentence.List("a b c d".Split(' ').Select(Principal.User), most: most).ToString().ShouldBe(expected);

    [Theory]
    [InlineData(1, "", "any approver")]
    [InlineData(2, "", "any 2 approvers")]
    [InlineData(1, "user:ann", "ann")]
    [InlineData(1, "group:finance", "1 person from finance (group)")]
    [InlineData(2, "group:finance group:legal", "2 people from finance (group) or legal (group)")]
    [InlineData(1, "user:ann user:bob", "either ann or bob")]
    [InlineData(2, "user:ann user:bob", "both ann and bob")]
    [InlineData(1, "user:ann user:bob user:cy", "one of ann, bob or cy")]
    [InlineData(2, "user:ann user:bob user:cy", "any 2 of ann, bob and cy")]
    [InlineData(3, "user:ann user:bob user:cy", "all of ann, bob and cy")]
    public void Rule_says_how_many_of_its_approvers_are_needed(int min, string from, string expected)
    {
        var rule = new Rule([.. from.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Principal.Parse)], min);

        RuleText.Of(rule).ToString().ShouldBe(expected);
    }
}
