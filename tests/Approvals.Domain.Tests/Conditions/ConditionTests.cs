using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;

namespace Approvals.Domain.Tests.Conditions;

public sealed class ConditionTests
{
    private const string Context = """
        {"environment":"staging","cost":12.50,"big":9007199254740993,"tiny":1e-30,"flag":true,"nothing":null,"list":[1,"two",{"a":1}],
         "a/b":1,"m~n":2,"":3,"nested":{"deep":{"x":5}},"object":{"k":[1,2]},"zero":0,"long":123456789012345678901234567890,"debt":-123456789012345678901234567890,
         "nines":99999999999999999999}
        """;

    private static Condition Leaf(string path, string op, string? value) => new() { Path = path, Op = op, Value = value is null ? null : new RawJson(value) };

    [Theory]
    [InlineData("""{"path":"/nothing","op":"eq","value":null}""", true)]
    [InlineData("""{"path":"/nothing","op":"ne","value":null}""", false)]
    [InlineData("""{"path":"/cost","op":"ne","value":null}""", null)]
    public void Null_is_a_value_of_a_type_of_its_own(string json, bool? held)
    {
        var condition = JsonSerializer.Deserialize(json, DomainJson.Compact.Condition)!;
        ConditionValidator.FindError(condition).ShouldBeNull();
        Judge(condition).ShouldBe(held);
        JsonSerializer.Serialize(condition, DomainJson.Compact.Condition).ShouldBe(json);
    }

    [Fact]
    public void Condition_without_a_value_is_refused() =>
        ConditionValidator.FindError(JsonSerializer.Deserialize("""{"path":"/a","op":"eq"}""", DomainJson.Compact.Condition)).ShouldBe("eq requires a value.");

    /// <summary>Null if the condition cannot be judged.</summary>
    private static bool? Judge(Condition condition, RawJson? context = null)
    {
        var evaluation = ConditionEvaluator.Evaluate(condition, context ?? new RawJson(Context));
        (evaluation.Held && evaluation.Unknown).ShouldBeFalse();
        return evaluation.Unknown ? null : evaluation.Held;
    }

    [Theory]
    [InlineData("/environment", "eq", "\"staging\"", true)]
    [InlineData("/environment", "eq", "\"Staging\"", false)]
    [InlineData("/environment", "ne", "\"production\"", true)]
    [InlineData("/environment", "ne", "\"staging\"", false)]
    [InlineData("/environment", "ne", "1", null)]
    [InlineData("/missing", "ne", "1", null)]
    [InlineData("/missing", "eq", "null", null)]
    [InlineData("/nothing", "eq", "null", true)]
    [InlineData("/cost", "eq", "12.5", true)]
    [InlineData("/cost", "eq", "1.25e1", true)]
    [InlineData("/cost", "eq", "\"12.5\"", null)]
    [InlineData("/cost", "lt", "100", true)]
    [InlineData("/cost", "lt", "12.5", false)]
    [InlineData("/cost", "le", "12.5", true)]
    [InlineData("/cost", "le", "12.4", false)]
    [InlineData("/cost", "gt", "12.4", true)]
    [InlineData("/cost", "gt", "12.5", false)]
    [InlineData("/cost", "ge", "12.5", true)]
    [InlineData("/cost", "ge", "12.6", false)]
    [InlineData("/cost", "lt", "\"z\"", null)]
    [InlineData("/cost", "ge", "\"a\"", null)]
    [InlineData("/flag", "lt", "1", null)]
    [InlineData("/nothing", "le", "1", null)]
    [InlineData("/missing", "lt", "1", null)]
    [InlineData("/missing", "gt", "1", null)]
    [InlineData("/environment", "lt", "\"t\"", null)]
    [InlineData("/environment", "gt", "\"T\"", null)]
    [InlineData("/big", "gt", "9007199254740992", true)]
    [InlineData("/big", "eq", "9007199254740992", false)]
    [InlineData("/tiny", "gt", "0", true)]
    [InlineData("/tiny", "eq", "0", false)]
    [InlineData("/zero", "eq", "-0", true)]
    [InlineData("/long", "eq", "123456789012345678901234567890", true)]
    [InlineData("/long", "eq", "123456789012345678901234567891", false)]
    [InlineData("/long", "in", "[123456789012345678901234567891]", false)]
    [InlineData("/long", "lt", "123456789012345678901234567891", true)]
    [InlineData("/long", "le", "123456789012345678901234567889", false)]
    [InlineData("/long", "ge", "123456789012345678901234567890", true)]
    [InlineData("/long", "lt", "1.2345678901234568e29", true)]
    [InlineData("/nines", "lt", "100000000000000000000", true)]
    [InlineData("/debt", "lt", "-123456789012345678901234567889", true)]
    [InlineData("/debt", "le", "-123456789012345678901234567891", false)]
    [InlineData("/cost", "ne", "12.50000000000000000000000000000000001", false)]
    [InlineData("/cost", "lt", "1e300", true)]
    [InlineData("/environment", "in", "[\"test\",\"staging\"]", true)]
    [InlineData("/environment", "in", "[\"test\"]", false)]
    [InlineData("/environment", "in", "[]", false)]
    [InlineData("/environment", "in", "\"staging\"", null)]
    [InlineData("/missing", "in", "[null]", null)]
    [InlineData("/list", "contains", "\"two\"", true)]
    [InlineData("/list", "contains", "1.0", true)]
    [InlineData("/list", "contains", "{\"a\":1}", true)]
    [InlineData("/list", "contains", "2", null)]
    [InlineData("/environment", "contains", "\"tag\"", true)]
    [InlineData("/environment", "contains", "\"TAG\"", false)]
    [InlineData("/environment", "contains", "1", null)]
    [InlineData("/cost", "contains", "\"1\"", null)]
    [InlineData("/environment", "startsWith", "\"stag\"", true)]
    [InlineData("/environment", "startsWith", "\"ging\"", false)]
    [InlineData("/cost", "startsWith", "\"1\"", null)]
    [InlineData("/environment", "startsWith", "1", null)]
    [InlineData("/environment", "matches", "\"ag\"", true)]
    [InlineData("/environment", "matches", "\"^ag\"", false)]
    [InlineData("/cost", "matches", "\"1\"", null)]
    [InlineData("/environment", "matches", "1", null)]
    [InlineData("/environment", "exists", null, true)]
    [InlineData("/nothing", "exists", null, true)]
    [InlineData("/missing", "exists", null, false)]
    [InlineData("/environment", "eq", null, null)]
    [InlineData("/environment", "like", "\"staging\"", null)]
    [InlineData("/environment", "in", "[\"test\",5]", null)]
    [InlineData("/environment", "in", "[5,\"staging\"]", true)]
    [InlineData("/flag", "ne", "false", true)]
    [InlineData("/nothing", "ne", "\"production\"", null)]
    [InlineData("/nothing", "in", "[null]", true)]
    [InlineData("/object/k", "contains", "3", false)]
    [InlineData("/object/k", "contains", "\"1\"", null)]
    [InlineData("/object/k", "eq", "[1,3]", false)]
    [InlineData("/object", "contains", "\"k\"", null)]
    [InlineData("/object", "eq", "{\"k\":[1,2]}", true)]
    [InlineData("", "exists", null, true)]
    public void Leaf_condition_is_true_false_or_unknown(string path, string op, string? value, bool? held) => Judge(Leaf(path, op, value)).ShouldBe(held);

    [Theory]
    [InlineData("2027-01-31T10:00:00+01:00", "2027-01-31T09:30:00Z", -1)]
    [InlineData("2027-01-31T10:00:00+01:00", "2027-01-31t09:00:00.000z", 0)]
    [InlineData("2027-01-31T10:00:00.1000000000000000001Z", "2027-01-31T10:00:00.1Z", 1)]
    [InlineData("2027-01-31T23:30:00-00:45", "2027-02-01T00:00:00Z", 1)]
    [InlineData("1990-12-31T15:59:60-08:00", "1990-12-31T23:59:59.9Z", 1)]
    [InlineData("1990-12-31T23:59:60Z", "1991-01-01T00:00:00Z", -1)]
    [InlineData("1990-12-31T12:00:60Z", "1991-01-01T00:00:00Z", null)]
    [InlineData("2027-02-29T00:00:00Z", "2027-01-31T09:30:00Z", null)]
    [InlineData("2027-01-31T24:00:00Z", "2027-01-31T09:30:00Z", null)]
    [InlineData("2027-01-31T10:00:00", "2027-01-31T09:30:00Z", null)]
    [InlineData("2027-01-31T10:00Z", "2027-01-31T09:30:00Z", null)]
    [InlineData("2027-01-31 10:00:00Z", "2027-01-31T09:30:00Z", null)]
    [InlineData("2027-01-31T10:00:00Z\n", "2027-01-31T09:30:00Z", null)]
    [InlineData("2027-01-31", "2027-02-01", null)]
    [InlineData("20000", "3000", null)]
    [InlineData("a", "b", null)]
    public void Texts_have_an_order_only_if_both_are_times(string actual, string operand, int? order)
    {
        var context = new RawJson(JsonSerializer.Serialize(new { at = actual }));
        bool? Judged(string op) => Judge(Leaf("/at", op, JsonSerializer.Serialize(operand)), context);

        (Judged("lt"), Judged("le"), Judged("gt"), Judged("ge")).ShouldBe(order is { } known ? (known < 0, known <= 0, known > 0, known >= 0) : (null, null, null, null));
    }

    [Theory]
    [InlineData("99.99999999999999999999", "lt", "100")]
    [InlineData("100.00000000000000000001", "ne", "100")]
    [InlineData("100.00000000000000000001", "gt", "100")]
    public void Contexts_with_the_same_hash_are_decided_alike(string sent, string op, string value)
    {
        var (context, twin) = (new RawJson($$"""{"cost":{{sent}}}"""), new RawJson("""{"cost":100}"""));
        CanonicalJson.Hash(context.Parse()).ShouldBe(CanonicalJson.Hash(twin.Parse()));

        ConditionEvaluator.Evaluate(Leaf("/cost", op, value), context).Held.ShouldBeFalse();
        ConditionEvaluator.Evaluate(Leaf("/cost", op, value), twin).Held.ShouldBeFalse();
    }

    [Theory]
    [InlineData("/a~1b", "1")]
    [InlineData("/m~0n", "2")]
    [InlineData("/", "3")]
    [InlineData("/nested/deep/x", "5")]
    [InlineData("/list/0", "1")]
    [InlineData("/list/2/a", "1")]
    [InlineData("/object/k/1", "2")]
    public void Json_pointer_finds_its_value(string path, string value) => Judge(Leaf(path, "eq", value)).ShouldBe(true);

    [Theory]
    [InlineData("/list/3")]
    [InlineData("/list/-")]
    [InlineData("/list/00")]
    [InlineData("/list/+1")]
    [InlineData("/list/-1")]
    [InlineData("/list/99999999999")]
    [InlineData("/environment/0")]
    [InlineData("/nested/missing/x")]
    public void Json_pointer_to_a_missing_value_finds_nothing(string path) => Judge(Leaf(path, "exists", null)).ShouldBe(false);

    [Fact]
    public void All_any_and_not_can_be_nested()
    {
        var yes = Leaf("/flag", "eq", "true");
        var no = Leaf("/flag", "eq", "false");
        Judge(new Condition { All = [yes, yes] }).ShouldBe(true);
        Judge(new Condition { All = [yes, no] }).ShouldBe(false);
        Judge(new Condition { Any = [no, yes] }).ShouldBe(true);
        Judge(new Condition { Any = [no, no] }).ShouldBe(false);
        Judge(new Condition { Not = no }).ShouldBe(true);
        Judge(new Condition { Not = new Condition { Any = [no, new Condition { Not = yes }] } }).ShouldBe(true);
    }

    [Fact]
    public void Result_of_every_leaf_condition_is_recorded_even_if_it_cannot_change_the_outcome()
    {
        var evaluation = ConditionEvaluator.Evaluate(
            new Condition { Any = [Leaf("/flag", "eq", "true"), Leaf("/missing", "lt", "3")] }, new RawJson(Context));
        evaluation.Held.ShouldBeTrue();
        evaluation.Findings.ShouldBe(
        [
            new ConditionResult("/flag", "eq", new RawJson("true"), new RawJson("true")) { Held = true },
            new ConditionResult("/missing", "lt", new RawJson("3"), null) { Held = false, Unknown = true },
        ]);
    }

    [Theory]
    [InlineData(1022, true)]
    [InlineData(1023, false)]
    public void Value_over_1_KiB_is_evaluated_but_not_recorded(int length, bool isRecorded)
    {
        var evaluation = ConditionEvaluator.Evaluate(Leaf("/a", "startsWith", "\"x\""), new RawJson($$"""{"a":"{{new string('x', length)}}"}"""));

        evaluation.Held.ShouldBeTrue();
        (evaluation.Findings.Single().Actual is not null).ShouldBe(isRecorded);
    }

    [Fact]
    public void Pattern_with_nested_quantifiers_is_matched_without_backtracking()
    {
        var text = new string('a', 50_000) + "!";
        SafePattern.IsMatch("^(a+)+$", text).ShouldBeFalse();
        SafePattern.IsMatch("(x+x+)+y", new string('x', 10_000)).ShouldBeFalse();
    }

    [Theory]
    [InlineData("^CHG-[0-9]+$", true)]
    [InlineData("(?i)abc", true)]
    [InlineData("(a)\\1", false)]
    [InlineData("(?=a)b", false)]
    [InlineData("(?<!a)b", false)]
    [InlineData("(?>a+)b", false)]
    [InlineData("[", false)]
    public void Pattern_is_valid_only_if_it_needs_no_backtracking(string pattern, bool valid) =>
        (SafePattern.FindError(pattern) is null).ShouldBe(valid);

    [Fact]
    public void Pattern_over_the_maximum_length_is_invalid()
    {
        SafePattern.FindError(new string('a', SafePattern.MaxLength)).ShouldBeNull();
        SafePattern.FindError(new string('a', SafePattern.MaxLength + 1)).ShouldNotBeNull();
        SafePattern.FindError(new string('a', 600)).ShouldEndWith("has 600 characters, but the limit is 500.");
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("/", true)]
    [InlineData("/a~0~1b", true)]
    [InlineData("a", false)]
    [InlineData("/a~", false)]
    [InlineData("/a~2", false)]
    [InlineData("/~~01", false)]
    public void Json_pointer_syntax_is_checked(string pointer, bool valid) => JsonPointer.IsValid(pointer).ShouldBe(valid);
}
