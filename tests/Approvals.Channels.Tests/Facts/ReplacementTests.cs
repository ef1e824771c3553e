using System.Text.Json;
using Approvals.Channels.Facts;

namespace Approvals.Channels.Tests.Facts;

public sealed class ReplacementTests
{
    [Fact]
    public void Short_values_stand_beside_each_other()
    {
        var values = Of("\"30s\"", "120").ShouldBeOfType<Replacement.Values>();
        (values.Before!.Text, values.Now!.Text).ShouldBe(("30s", "120"));
        Replacement.Of(null, JsonElement.Parse("5")).ShouldBeOfType<Replacement.Values>().Before.ShouldBeNull();
        Of("1", "1.0").ShouldBeOfType<Replacement.Nothing>();
        var types = Of("5", "\"5\"").ShouldBeOfType<Replacement.Values>();
        (types.Before!.InOneLine, types.Now!.InOneLine).ShouldBe(("5", "\"5\" (text)"));
    }

    [Theory]
    [InlineData("""{"a":1,"b":[1,{"c":2}]}""", """{"a":1,"b":[1,{"c":3}]}""", "b[1].c")]
    [InlineData("\"{\\\"a\\\":1}\"", "\"{ \\\"a\\\": 2 }\"", "a")]
    public void Objects_show_the_parts_that_differ_also_inside_of_texts(string before, string now, string name) =>
        Of(before, now).ShouldBeOfType<Replacement.Parts>().Changed.ShouldHaveSingleItem().Name.ShouldBe(name);

    [Theory]
    [InlineData("\"{\\\"a\\\":1}\"", "\"{ \\\"a\\\":1}\"")]
    [InlineData("\"{\\\"a\\\":1e400}\"", "\"{\\\"a\\\":1e401}\"")]
    [InlineData("\"{\\\"a\\\":1,\\\"a\\\":2}\"", "\"{\\\"a\\\":2}\"")]
    [InlineData("\"{\\\"a\\\":\\\"\\\\ud800\\\"}\"", "\"{\\\"a\\\":1}\"")]
    public void Texts_whose_JSON_tells_no_difference_are_compared_as_texts(string before, string now) => Of(before, now).ShouldBeOfType<Replacement.Values>();

    [Theory]
    [InlineData("""["kim"]""", """["kim","lee"]""")]
    [InlineData("[]", """[{"name":"lee"}]""")]
    [InlineData("\"[1]\"", "\"[1,2]\"")]
    public void A_changed_list_of_plain_values_is_not_a_part_of_itself(string before, string now) => Of(before, now).ShouldBeOfType<Replacement.Values>();

    [Fact]
    public void Lines_that_stay_are_counted()
    {
        var old = string.Join('\n', Enumerable.Range(1, 40));
        var lines = LineDiff.Between(old, old.Replace("\n20\n", "\n20a\n20b\n", StringComparison.Ordinal));
        lines.Select(line => (line.Kind, line.Text)).ShouldBe(
        [
            (LineKind.Gap, "17 lines the same"), (LineKind.Same, "18"), (LineKind.Same, "19"), (LineKind.Removed, "20"), (LineKind.Added, "20a"), (LineKind.Added, "20b"),
            (LineKind.Same, "21"), (LineKind.Same, "22"), (LineKind.Gap, "18 lines the same"),
        ]);
    }

    [Fact]
    public void Lines_of_two_long_texts_are_all_there()
    {
        var (old, now) = (string.Join('\n', Enumerable.Range(1, 5_000)), string.Join('\n', Enumerable.Range(1, 5_000).Select(line => line + "x")));
        var lines = LineDiff.Between(old, now);
        (lines.Count(line => line.Kind == LineKind.Removed), lines.Count(line => line.Kind == LineKind.Added)).ShouldBe((5_000, 5_000));
    }

    private static Replacement Of(string before, string now) => Replacement.Of(JsonElement.Parse(before), JsonElement.Parse(now));
}
