using Approvals.Domain.Conditions;
using Approvals.Domain.Json;

namespace Approvals.Domain.Tests.Conditions;

public sealed class ConditionValidatorTests
{
    private static Condition Leaf(string? path, string? op, string? value) => new() { Path = path, Op = op, Value = value is null ? null : new RawJson(value) };

    [Theory]
    [InlineData("/a", "eq", "1", null)]
    [InlineData("", "eq", "{}", null)]
    [InlineData("/a", "ne", "null", null)]
    [InlineData("/a", "lt", "1", null)]
    [InlineData("/a", "le", "\"b\"", null)]
    [InlineData("/a", "gt", "1", null)]
    [InlineData("/a", "ge", "1", null)]
    [InlineData("/a", "in", "[1]", null)]
    [InlineData("/a", "in", "[]", "in requires an array with at least one value")]
    [InlineData("/a", "contains", "1", null)]
    [InlineData("/a", "startsWith", "\"b\"", null)]
    [InlineData("/a", "matches", "\"^b+$\"", null)]
    [InlineData("/a", "exists", null, null)]
    [InlineData("/a", "exists", "true", null)]
    [InlineData("/a", "exists", "false", "exists does not take a value")]
    [InlineData("", "exists", null, null)]
    [InlineData("/a", "contains", "\"\"", "contains requires a non-empty string")]
    [InlineData("/a", "startsWith", "\"\"", "startsWith requires a non-empty string")]
    [InlineData("/a", "matches", "\"\"", "matches requires a non-empty string")]
    [InlineData("a", "eq", "1", "path must be a JSON Pointer")]
    [InlineData(null, "eq", "1", "path must be a JSON Pointer")]
    [InlineData("/a", null, "1", "op must be one of:")]
    [InlineData("/a", "like", "1", "op must be one of: eq, ne, lt, le, gt, ge, in, contains, startsWith, matches, exists, runsOnly.")]
    [InlineData("/a", "eq", null, "eq requires a value")]
    [InlineData("/a", "in", "1", "in requires an array")]
    [InlineData("/a", "eq", "1e999", "outside the range of an IEEE 754 double")]
    [InlineData("/a", "lt", "true", "lt requires a number or a string")]
    [InlineData("/a", "le", "[]", "le requires a number or a string")]
    [InlineData("/a", "gt", "null", "gt requires a number or a string")]
    [InlineData("/a", "ge", "{}", "ge requires a number or a string")]
    [InlineData("/a", "startsWith", "1", "startsWith requires a string")]
    [InlineData("/a", "matches", "1", "matches requires a regular expression")]
    [InlineData("/a", "matches", "\"(a)\\\\1\"", "uses a backreference")]
    public void Leaf_condition_is_validated(string? path, string? op, string? value, string? error) => Check(Leaf(path, op, value), error);

    [Fact]
    public void Condition_must_be_exactly_one_of_leaf_all_any_and_not()
    {
        Check(new Condition(), "exactly one of");
        Check(Leaf("/a", "eq", "1") with { All = [] }, "exactly one of");
        Check(new Condition { All = [], Any = [] }, "exactly one of");
        Check(new Condition { Not = Leaf("/a", "exists", null), Any = [] }, "exactly one of");
        Check(null, "A condition must not be null.");
    }

    [Fact]
    public void All_and_any_without_conditions_are_refused()
    {
        Check(new Condition { All = [] }, "at least one condition");
        Check(new Condition { Any = [] }, "at least one condition");
    }

    [Fact]
    public void Error_in_a_nested_condition_is_found()
    {
        var good = Leaf("/a", "exists", null);
        var bad = Leaf("/a", "in", "1");
        Check(new Condition { All = [good, new Condition { Any = [good, new Condition { Not = bad }] }] }, "in requires an array");
        Check(new Condition { All = [good, new Condition { Any = [good, new Condition { Not = good }] }] }, null);
        Check(new Condition { Any = [null!] }, "A condition must not be null.");
    }

    [Fact]
    public void Number_of_conditions_is_limited()
    {
        Check(new Condition { All = [.. Enumerable.Repeat(Leaf("/a", "exists", null), 199)] }, null);
        Check(new Condition { Not = new Condition { Any = [.. Enumerable.Repeat(Leaf("/a", "exists", null), 199)] } }, "At most 200 conditions");
        Check(new Condition { All = [.. Enumerable.Repeat(Leaf("/a", "matches", "\"b\""), 20)] }, null);
        Check(new Condition { All = [.. Enumerable.Repeat(Leaf("/a", "matches", "\"b\""), 21)] }, "At most 20 conditions can use the matches operator");
    }

    private static void Check(Condition? condition, string? error)
    {
        if (error is null)
            ConditionValidator.FindError(condition).ShouldBeNull();
        else
            ConditionValidator.FindError(condition).ShouldNotBeNull().ShouldContain(error);
    }
}
