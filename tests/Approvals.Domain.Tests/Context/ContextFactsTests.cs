using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Json;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Context;

/// <summary>The facts of a context, and how they differ from the facts of an earlier context.</summary>
public sealed class ContextFactsTests
{
    public static TheoryData<ContextPair> Pairs => [.. ContextPairs.All];

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Changed_facts_are_the_values_that_differ_between_two_contexts(ContextPair pair)
    {
        var facts = Compare(pair);
        facts.All.Where(fact => fact.IsChanged).Select(fact => fact.Pointer).Order(StringComparer.Ordinal).ShouldBe(pair.Changed.Order(StringComparer.Ordinal));
        facts.Changed.ShouldBe(pair.Changed.Count);
        facts.Since.ShouldBe(pair.Changed.Count == 0 ? ContextChange.Unchanged : ContextChange.Changed);
        (pair.Changed.Count == 0).ShouldBe(HashOf(pair.After) == HashOf(pair.Before), "the hash says the same");
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Changed_facts_come_first_and_all_facts_have_different_names(ContextPair pair)
    {
        var facts = Compare(pair);
        facts.All.Take(facts.Changed).ShouldAllBe(fact => fact.IsChanged);
        facts.All.Skip(facts.Changed).ShouldAllBe(fact => !fact.IsChanged);
        facts.All.Select(fact => fact.Name).ShouldBeUnique();
        facts.All.Take(pair.Rows.Count).Select(fact => new ExpectedRow(fact.Name, TextOf(fact.Now), fact.IsChanged ? TextOf(fact.Before) : null)).ShouldBe(pair.Rows);
    }

    [Fact]
    public void Facts_without_an_earlier_context_are_all_values_in_their_order()
    {
        var facts = ContextFacts.Of(new RawJson("""{"b":1,"a":{"x":[1,2],"y":{},"z":[{"p":null},[]]},"c":""}"""));
        facts.Changed.ShouldBe(0);
        facts.All.Select(fact => $"{fact.Pointer} {fact.Name} {fact.Now}").ShouldBe(
            ["/b b 1", "/a/x a.x [1,2]", "/a/y a.y {}", "/a/z/0/p a.z[0].p ", "/a/z/1 a.z[1] []", "/c c "]);
        ContextFacts.Of(RawJson.EmptyObject).All.ShouldBeEmpty();
    }

    [Fact]
    public void Fact_says_whether_its_value_was_changed_added_or_removed()
    {
        var facts = ContextFacts.Of(
            new RawJson("""{"port":2,"owner":"ann","checks":[{"n":1},{"n":2}]}"""), new RawJson("""{"port":1,"region":"eu","checks":[{"n":1}]}"""));
        facts.All.Select(fact => $"{fact.Pointer} {fact.Change}").ShouldBe(["/port Changed", "/owner Added", "/checks/1 Added", "/region Removed", "/checks/0/n None"]);
    }

    [Fact]
    public void Values_without_text_or_number_can_be_unchanged()
    {
        var context = new RawJson("""{"a":null,"b":true,"c":false,"d":{},"e":[]}""");
        ContextFacts.Of(context, context).All.Select(fact => $"{fact.Pointer} {fact.Change}").ShouldBe(["/a None", "/b None", "/c None", "/d None", "/e None"]);
    }

    [Theory]
    [InlineData(ContextFacts.MaxOpenedPointer, JsonValueKind.Number)]
    [InlineData(ContextFacts.MaxOpenedPointer + 1, JsonValueKind.Object)]
    public void Object_is_split_unless_its_pointer_is_too_long(int length, JsonValueKind kind)
    {
        // The pointer is a slash and the name.
        var name = new string('k', length - 1);
        ContextFacts.Of(new RawJson("{\"" + name + "\":{\"n\":1}}")).All.Single().Value.ValueKind.ShouldBe(kind);
    }

    [Theory]
    [InlineData(" a", "\" a\"")]
    [InlineData("a\u2028b", "a\u2028b")]
    [InlineData("a\u2029b", "a\u2029b")]
    [InlineData("e\u0301~", "\"e\\u0301~\"")]
    public void Name_is_quoted_if_people_could_misread_it_and_pages_do_not_mark_it(string name, string shown) =>
        ContextFacts.Of(new RawJson("{" + JsonSerializer.Serialize(name) + ":1}")).All.Single().Name.ShouldBe(shown);

    [Fact]
    public void Names_with_different_spaces_look_different() =>
        ContextFacts.Of(new RawJson("{\"a b\":1,\"a\u00a0b\":2,\"a\u3000b\":3}")).All.Select(fact => fact.Name).ShouldBe(["a b", "\"a\\u00a0b\"", "a\u3000b [U+3000]"]);

    [Fact]
    public void Pointer_of_a_fact_finds_its_value()
    {
        var context = new RawJson("""{"a/b":{"c~d":[{"":1}]},"~1":2,"e":{"0":3}}""");
        foreach (var fact in ContextFacts.Of(context).All)
            CanonicalJson.Write(JsonPointer.Find(context.Parse(), fact.Pointer)!.Value).ShouldBe(CanonicalJson.Write(fact.Now!.Value));
    }

    [Theory]
    [InlineData("plain", "plain", null)]
    [InlineData("two words", "two words", null)]
    [InlineData("odd\ufffe", "odd\ufffe", null)]
    [InlineData("2026-01-31", "2026-01-31", null)]
    [InlineData("1.2.3", "1.2.3", null)]
    [InlineData("true", "\"true\"", "text")]
    [InlineData("FALSE", "\"FALSE\"", "text")]
    [InlineData("No", "\"No\"", "text")]
    [InlineData("5", "\"5\"", "text")]
    [InlineData("-1.5e3", "\"-1.5e3\"", "text")]
    [InlineData("1,000", "\"1,000\"", "text")]
    [InlineData("ｔｒｕｅ", "\"ｔｒｕｅ\"", "text")]
    [InlineData("undefined", "\"undefined\"", "text")]
    [InlineData("NaN", "\"NaN\"", "text")]
    [InlineData("{x", "\"{x\"", "text")]
    [InlineData("\"quoted\"", "\"\\\"quoted\\\"\"", "text")]
    [InlineData("", "\"\"", "empty string")]
    [InlineData("\t\n", "\"\\t\\n\"", "whitespace only")]
    [InlineData("\u3000x", "\"\\u3000x\"", "leading or trailing whitespace")]
    [InlineData("brand new", "\"brand new\"", "text")]
    [InlineData("U+202E", "\"U+202E\"", "text")]
    [InlineData("EU+UK", "EU+UK", null)]
    [InlineData("EU+12 states", "EU+12 states", null)]
    [InlineData("x\ufffe", "x\ufffe", null)]
    [InlineData("a\nb", "a\nb", null)]
    [InlineData("a\nb\n", "a\nb\n", "leading or trailing whitespace")]
    public void Text_that_looks_like_another_kind_of_value_is_quoted_and_labelled(string text, string shown, string? label) =>
        FactText.Of(JsonElement.Parse(JsonSerializer.Serialize(text))).ShouldBe(new FactText(shown, label));

    [Theory]
    [InlineData(40, "text")]
    [InlineData(41, null)]
    public void Text_that_begins_with_0x_is_quoted_unless_it_is_too_long_for_a_number(int length, string? label) =>
        FactText.Of(JsonElement.Parse(JsonSerializer.Serialize("0x" + new string('a', length - 2)))).Label.ShouldBe(label);

    [Theory]
    [InlineData("{\"a\":\"b\u00e9\"}", "{\"a\":\"b\u00e9\"}")]
    [InlineData("{\"a\":\"b\u202ec\u200b\"}", "{\"a\":\"b\\u202ec\\u200b\"}")]
    [InlineData("{\"a\":\"\U0001f600\U000e0001\u007f\u00e9\"}", "{\"a\":\"\U0001f600\\udb40\\udc01\\u007f\u00e9\"}")]
    [InlineData("{\r\"a\":\"\u200b\"}", "{\r\"a\":\"\\u200b\"}")]
    public void Hidden_characters_in_json_are_escaped_so_that_it_is_still_the_same_json(string json, string shown)
    {
        VisibleJson.Of(new RawJson(json)).ShouldBe(shown);
        JsonElement.DeepEquals(JsonElement.Parse(shown), JsonElement.Parse(json)).ShouldBeTrue();
    }

    [Fact]
    public void Code_point_that_the_runtime_cannot_normalize_is_kept_in_names_and_values()
    {
        var fact = ContextFacts.Of(new RawJson("""{"a\ufffe":"b\ufffe"}""")).All.Single();
        (fact.Name, FactText.Of(fact.Value).Text).ShouldBe(("a\ufffe", "b\ufffe"));
    }

    [Fact]
    public void Text_in_one_line_has_escaped_line_breaks() =>
        FactText.Of(JsonElement.Parse("\"a\\nb\""), isOneLine: true).InOneLine.ShouldBe("\"a\\nb\" (text)");

    [Fact]
    public void Difference_in_a_long_text_has_its_position()
    {
        var pair = ContextPairs.All.Single(pair => pair.After.Length > ContextPairs.Long);
        var fact = Compare(pair).All.Single();
        var difference = TextDifference.Between(fact.Now!.Value.GetString()!, fact.Before!.Value.GetString()!);
        difference.ShouldSatisfyAllConditions(
            () => difference.Start.ShouldBe(ContextPairs.Long / 2),
            () => difference.Line.ShouldBe((ContextPairs.Long / 40) + 1),
            () => difference.Now.ShouldBe("X"),
            () => difference.Before.ShouldBe("0"),
            () => difference.Lead.ShouldEndWith("04999 of a long log\n"),
            () => difference.Tail.ShouldStartWith("5000 of a long"),
            () => difference.IsLater.ShouldBeTrue());
    }

    [Theory]
    [InlineData("abc", "abd", "ab", "c", "d", "")]
    [InlineData("aXXb", "ab", "a", "XX", "", "b")]
    [InlineData("", "ab", "", "", "ab", "")]
    [InlineData("aaa", "aa", "aa", "a", "", "")]
    [InlineData("e\u0301x", "e\u0300x", "", "e\u0301", "e\u0300", "x")]
    [InlineData("e\u0301x", "ex", "", "e\u0301", "e", "x")]
    [InlineData("ex", "e\u0301x", "", "e", "e\u0301", "x")]
    [InlineData("e\u0301x", "\u0301x", "", "e\u0301", "\u0301", "x")]
    [InlineData("\u0301x", "e\u0301x", "", "\u0301", "e\u0301", "x")]
    [InlineData("\U0001f469\u200d\U0001f4bb", "x\U0001f4bb", "", "\U0001f469\u200d\U0001f4bb", "x\U0001f4bb", "")]
    [InlineData("a\U0001f600b", "a\U0001f601b", "a", "\U0001f600", "\U0001f601", "b")]
    [InlineData("\U0001f600", "\U0001fa00", "", "\U0001f600", "\U0001fa00", "")]
    public void Difference_never_splits_a_character(string now, string before, string lead, string nowPart, string beforePart, string tail)
    {
        var difference = TextDifference.Between(now, before);
        (difference.Lead, difference.Now, difference.Before, difference.Tail).ShouldBe((lead, nowPart, beforePart, tail));
    }

    [Theory]
    [InlineData("5", "5 and more", false, true)]
    [InlineData("5 and more", "5", true, false)]
    [InlineData("a5b", "a6b", false, false)]
    public void Difference_says_which_text_goes_on_after_the_shown_part(string now, string before, bool hasMoreNow, bool hadMoreBefore)
    {
        var filling = new string('x', 300);
        var difference = TextDifference.Between(now.Replace("more", filling, StringComparison.Ordinal), before.Replace("more", filling, StringComparison.Ordinal));
        (difference.HasMoreNow, difference.HadMoreBefore).ShouldBe((hasMoreNow, hadMoreBefore));
    }

    [Theory]
    [InlineData(60, false)]
    [InlineData(61, true)]
    public void Difference_says_whether_there_is_more_text_before_the_shown_part(int common, bool isLater)
    {
        var difference = TextDifference.Between(new string('x', common) + "1", new string('x', common) + "2");
        (difference.Lead.Length, difference.IsLater).ShouldBe((60, isLater));
    }

    [Fact]
    public void Text_around_a_difference_begins_and_ends_with_a_whole_character()
    {
        // With each face, which is two characters of UTF-16, the text would be one character too long.
        var around = new string('x', 59);
        var difference = TextDifference.Between("\U0001f600" + around + "1" + around + "\U0001f600", "\U0001f600" + around + "2" + around + "\U0001f600");
        (difference.Lead, difference.Now, difference.Tail).ShouldBe((around, "1", around));
    }

    [Fact]
    public void Difference_of_two_texts_has_the_position_in_the_text_and_not_in_its_quoted_form()
    {
        var difference = TextDifference.Between(JsonElement.Parse("\"{\\n\\n1}\""), JsonElement.Parse("\"{\\n\\n2}\""));
        (difference.Start, difference.Line, difference.Now).ShouldBe((3, 3, "1"));
    }

    [Fact]
    public void Difference_of_a_list_and_a_text_is_the_one_that_people_see()
    {
        var difference = TextDifference.Between(JsonElement.Parse("[1,2]"), JsonElement.Parse("\"[1,2]\""));
        (difference.Now, difference.Before).ShouldBe(("[1,2]", "\"[1,2]\""));
    }

    [Fact]
    public void Name_with_a_character_that_cannot_be_normalized_is_shown() =>
        ContextFacts.Of(new RawJson("{\"a\ufffe\":1}")).All.Single().Name.ShouldBe("a\ufffe");

    [Fact]
    public void Values_under_a_very_long_name_are_one_fact_to_save_memory()
    {
        var members = string.Join(',', Enumerable.Range(0, 15_000).Select(i => $"\"m{i}\":{i}"));
        var start = "{\"" + new string('k', 100_000) + "\":{" + members;
        var (now, before) = (new RawJson(start + "}}"), new RawJson(start + ",\"more\":1}}"));
        var used = GC.GetAllocatedBytesForCurrentThread();
        ContextFacts.Of(now).All.Count.ShouldBe(1);
        var compared = ContextFacts.Of(now, before);
        (compared.Changed, compared.All.Count).ShouldBe((1, 1));
        (GC.GetAllocatedBytesForCurrentThread() - used).ShouldBeLessThan(100_000_000);
    }

    [Fact]
    public void Large_difference_is_cut_and_marked_as_cut()
    {
        var difference = TextDifference.Between(new string('a', 5_000), new string('b', 9_000));
        difference.IsCut.ShouldBeTrue();
        difference.Now.Length.ShouldBeLessThan(1_000);
        difference.Before.Length.ShouldBeLessThan(1_000);
    }

    [Theory]
    [InlineData(240, 240, false)]
    [InlineData(241, 240, true)]
    [InlineData(240, 241, true)]
    public void Difference_is_cut_if_one_of_its_two_texts_is_too_long(int length, int formerLength, bool isCut)
    {
        var difference = TextDifference.Between("from " + new string('a', length) + " on", "from " + new string('b', formerLength) + " on");
        (difference.IsCut, difference.Now, difference.Before, difference.Tail).ShouldBe((isCut, new string('a', 240), new string('b', 240), isCut ? "" : " on"));
    }

    [Fact]
    public void Large_difference_is_cut_between_two_characters()
    {
        TextDifference.Between(new string('a', 239) + "\U0001f600b", "").Now.ShouldBe(new string('a', 239));
        TextDifference.Between("e" + new string('\u0301', 300), "x").Now.ShouldBe("e", "something must be shown");
    }

    [Fact]
    public void Erased_context_is_compared_only_by_its_hash()
    {
        var (one, same, other) = (ApprovalWithContext("""{"a":1}"""), ApprovalWithContext("""{"a":1.0}"""), ApprovalWithContext("""{"a":2}"""));
        var erased = new Approval.Decided
        {
            Id = one.Id,
            Request = one.Request with { Context = RawJson.EmptyObject },
            Version = 3,
            Revision = 1,
            CreatedAt = one.CreatedAt,
            UpdatedAt = one.UpdatedAt,
            HeadHash = "",
            Decision = new Decision(Outcome.Approved, Cause.Votes, []) { At = one.CreatedAt },
            Erased = true,
        };
        ContextFacts.Of(erased, same).Since.ShouldBe(ContextChange.Unchanged);
        ContextFacts.Of(erased, other).ShouldSatisfyAllConditions(facts => facts.Since.ShouldBe(ContextChange.Unknown), facts => facts.Changed.ShouldBe(0), facts => facts.All.ShouldBeEmpty());
        ContextFacts.Of(other, one).Since.ShouldBe(ContextChange.Changed);
        ContextFacts.Of(same, one).Since.ShouldBe(ContextChange.Unchanged);
        ContextFacts.Of(other, null).Since.ShouldBe(ContextChange.Nothing);
    }

    [Theory]
    [InlineData(3, 0, 3, null)]
    [InlineData(3, 0, 2, "and 1 more")]
    [InlineData(9_000, 0, 40, "and 8,960 more")]
    public void Number_of_further_facts_is_given_without_a_comparison(int count, int changed, int shown, string? more)
    {
        changed.ShouldBe(0);
        ContextFacts.Of(new RawJson(ContextPairs.Keys(count))).More(shown).ShouldBe(more);
    }

    [Theory]
    [InlineData(10, 2, 4, "and 6 more, none of them changed")]
    [InlineData(10, 6, 4, "and 6 more, 2 of them changed")]
    [InlineData(10, 10, 4, "and 6 more, all of them changed")]
    [InlineData(10, 5, 9, "and 1 more, none of them changed")]
    [InlineData(10, 10, 9, "and 1 more, 1 of them changed")]
    [InlineData(10, 10, 10, null)]
    public void Number_of_further_changed_facts_is_given_with_a_comparison(int count, int changed, int shown, string? more) =>
        ContextFacts.Of(new RawJson(ContextPairs.Keys(count)), new RawJson(ContextPairs.Keys(count, [.. Enumerable.Range(0, changed).Select(key => (key, "null"))]))).More(shown).ShouldBe(more);

    private static Approval ApprovalWithContext(string context) =>
        CommandReplay.Play(Guid.Empty, Start, [Create(Request() with { Context = new RawJson(context), ContextHash = "sha256:" + HashOf(context) })]);

    private static ContextFacts Compare(ContextPair pair) => ContextFacts.Of(new RawJson(pair.After), new RawJson(pair.Before));

    private static string HashOf(string json) => CanonicalJson.Hash(JsonElement.Parse(json));

    private static string? TextOf(JsonElement? value) => value is { } there ? FactText.Of(there).InOneLine : null;
}
