using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Common.Json;
using Approvals.Domain.Highlights;
using Approvals.Facts;
using Approvals.Facts.Artifacts;
using Approvals.Testing;

namespace Approvals.Application.Tests.Facts;

/// <summary>Every value of a random context is shown, masked or counted as omitted. The tests judge only the displayed text.</summary>
[Trait("Tier", "CI")]
public sealed partial class NothingIsLostTests
{
    private const string Patch = "commit 1234567\n\n    Fix\n\ndiff --git a/a b/b\nrename from a\nrename to b\ndiff --git a/c b/c\nold mode 100644\nnew mode 100755\n"
        + "--- a/c\n+++ b/c\n@@ -1,2 +1,2 @@\n same\n-old\n+new\n\\ No newline at end of file\ndiff --git a/d b/d\nBinary files a/d and b/d differ\n";

    private const string Sql = "-- Clean up\nBEGIN;\nDROP TABLE a, b;\n/* 'x' */\nUPDATE c SET d = 'it''s';\nGO\nDELETE FROM e;\nCOMMIT;\n";
    private const string Pods = "# Pods\napiVersion: v1\nkind: Pod\nmetadata: &a {name: a}\n---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: b\nspec:\n  x: |\n    y\n";

    [Fact]
    public void Every_value_of_a_context_is_shown() => Rounds.Each(Rounds.Of(300), seed =>
    {
        var context = new RandomValues(seed).Members(seed % 7);
        NumbersIn(context).Except(NumbersIn(Displayed(Read.Facts(context.ToJsonString()), seed))).ShouldBeEmpty();
    });

    [Fact]
    public void A_pair_shows_every_change_and_counts_every_other_value() => Rounds.Each(Rounds.Of(500), seed =>
    {
        var values = new RandomValues(seed);
        var before = values.Value(4);
        var after = values.Changed(before);
        var facts = Read.Facts(new JsonObject { ["old"] = before, ["new"] = after }.ToJsonString(), new Highlight { Kind = HighlightKind.Diff, Before = "/old", After = "/new" });
        Displayed(facts, seed);
        ShouldAccountFor(before, after, TextOf(facts.Highlights[0].Value));
    });

    [Fact]
    public void A_plan_shows_every_change_masks_every_secret_and_counts_every_other_value() => Rounds.Each(Rounds.Of(200), seed =>
    {
        var values = new RandomValues(seed);
        var resources = Enumerable.Range(0, values.Random.Next(1, 4)).Select(_ => values.Members(3))
            .Select(before => (Address: values.Word(), Before: before, After: values.Changed(before), Secret: values.Value(1))).ToList();
        var changes = resources.Select(resource => $$$"""
            {"address":"{{{resource.Address}}}","change":{"actions":["update"],"before":{"x":{{{resource.Before.ToJsonString()}}}},
             "after":{"x":{{{resource.After.ToJsonString()}}},"key":{{{resource.Secret.ToJsonString()}}}},"after_sensitive":{"key":true} } }
            """);
        var facts = Read.Facts($$"""{"resource_changes":[{{string.Join(',', changes)}}]}""");
        var displayed = NumbersIn(Displayed(facts, seed));
        foreach (var (address, before, after, secret) in resources)
        {
            var text = facts.Artifacts.ShouldHaveSingleItem().Artifact.Blocks.Single(block => block.Heading == $"{address} will be updated").Text;
            ShouldAccountFor(before, after, text);
            text.ShouldContain("+ key: (sensitive value)");
            NumbersIn(secret).Intersect(displayed).ShouldBeEmpty();
        }
    });

    [Theory]
    [InlineData(Patch)]
    [InlineData(Sql)]
    [InlineData(Pods)]
    public void A_mutated_artifact_is_shown_verbatim(string artifact) => Rounds.Each(Rounds.Of(300), seed =>
    {
        var text = new RandomValues(seed).Mutated(artifact);
        var facts = Read.Facts(new JsonObject { ["value"] = text }.ToJsonString());
        Displayed(facts, seed);
        facts.Artifacts.ShouldHaveSingleItem().Artifact.Content().ShouldBe(text);
    });

    [Fact]
    public void A_Secret_is_masked_whatever_precedes_it() => Rounds.Each(Rounds.Of(300), seed =>
    {
        var values = new RandomValues(seed);
        var (pods, secret) = (values.Mutated(Pods), values.Word());
        var text = $"{pods}\n---\napiVersion: v1\nkind: Secret\ndata:\n  key: {secret}\n";
        Read.Text(text).Content().Replace("\"[masked secret 1]\"", "[masked secret 1]", StringComparison.Ordinal)
            .ShouldBe(text.Replace(secret, "[masked secret 1]", StringComparison.Ordinal));
    });

    private static void ShouldAccountFor(JsonNode before, JsonNode after, string text)
    {
        var (old, present, shown) = (NumbersIn(before), NumbersIn(after), NumbersIn(text));
        old.Except(present).Concat(present.Except(old)).Except(shown).ShouldBeEmpty(text);
        var hidden = RandomValues.Leaves(after).ToLookup(leaf => NumbersIn(leaf).Overlaps(shown), leaf => NumbersIn(leaf).Except(shown).Count());
        Counted(text, "value").ShouldBe(hidden[false].Count(), text);
        Counted(text, "line").ShouldBe(hidden[true].Sum(), text);
    }

    /// <summary>Returns everything that is displayed, and checks that excerpts in little space count what they leave out.</summary>
    private static string Displayed(RequestFacts facts, int seed)
    {
        var artifacts = facts.AllArtifacts.Select(fact => fact.Artifact).ToList();
        foreach (var (excerpt, whole) in ArtifactExcerpts.Fit(artifacts, seed % 500, new DisplayCost(_ => 1, 5, 5, 1)).Zip(artifacts))
        {
            var text = ArtifactText.Of(excerpt);
            Counted(text, "section").ShouldBe(whole.Blocks.Count - excerpt.Blocks.Count, text);
            Counted(text, "character").ShouldBe(whole.Blocks.Take(excerpt.Blocks.Count).Sum(block => block.Length) - excerpt.Content().Length, text);
            excerpt.Blocks.Zip(whole.Blocks).ShouldAllBe(blocks => blocks.Second.Text.StartsWith(blocks.First.Text, StringComparison.Ordinal));
        }

        return string.Join('\n', artifacts.Select(ArtifactText.Of).Concat(facts.Values.Select(fact => fact.Value.GetRawText())));
    }

    private static string TextOf(BriefValue value) => value switch
    {
        BriefValue.Known known => ArtifactText.Of(known.Artifact),
        BriefValue.Replaced pair => $"{pair.Before?.Text} {pair.Now?.Text}",
        _ => value.ShouldBeOfType<BriefValue.Unchanged>().Value.Text,
    };

    private static int Counted(string text, string noun) => Count().Matches(text).Where(count => count.Groups["noun"].Value == noun)
        .Sum(count => int.Parse(count.Groups["count"].Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture));

    private static HashSet<string> NumbersIn(JsonNode node) => NumbersIn(node.ToJsonString());

    private static HashSet<string> NumbersIn(string text) => [.. UniqueNumber().Matches(text).Select(number => number.Value)];

    [GeneratedRegex("7[0-9]{6}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex UniqueNumber();

    [GeneratedRegex("… +(?<count>[0-9,]+) (more |unchanged |or unset )*(?<noun>value|line|section|character)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Count();
}
