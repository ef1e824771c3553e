using Approvals.Domain.Conditions;
using Approvals.Domain.Requests;
using Approvals.Web.PolicyEditor;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>The type of the value in a comparison that an operator types.</summary>
public sealed class ComparisonFieldsTests
{
    private static readonly InputSpec[] Form =
    [
        new("hours") { Type = "choice", Choices = ["1", "8"] },
        new("cost/day") { Type = "number" },
        new("urgent") { Type = "boolean" },
    ];

    [Theory]
    [InlineData("count", "eq", "1", "", "1")]
    [InlineData("count", "eq", "1", "string", "\"1\"")]
    [InlineData("code", "eq", "007", "", "\"007\"")]
    [InlineData("hours", "eq", "1", "", "\"1\"")]
    [InlineData("/hours", "in", "1, 8", "", "[\"1\",\"8\"]")]
    [InlineData("cost/day", "in", "1,2.5", "", "[1,2.5]")]
    [InlineData("urgent", "eq", "true", "", "true")]
    [InlineData("tag", "in", "1, a", "", "[\"1\",\"a\"]")]
    [InlineData("version", "startsWith", "1", "", "\"1\"")]
    [InlineData("at", "gt", "2026-01-01T00:00:00Z", "", "\"2026-01-01T00:00:00Z\"")]
    [InlineData("at", "gt", "2026-01-01", "", "\"2026-01-01\"")]
    [InlineData("at", "lt", "14", "P#D", """{"now":"P14D"}""")]
    [InlineData("at", "eq", "14", "P#D", null)]
    [InlineData("at", "lt", "-14", "P#D", null)]
    [InlineData("amount", "gt", "10,000", "", null)]
    [InlineData("cost/day", "eq", "many", "", null)]
    [InlineData("urgent", "eq", "yes", "", null)]
    public void Value_gets_the_chosen_type_or_the_form_fields_type_or_an_inferred_type(
        string field, string op, string value, string type, string? json)
    {
        var (condition, error) = new ComparisonFields(field, op, value, type).ToCondition(Form);

        (condition?.Value?.Text).ShouldBe(json);
        (error is null).ShouldBe(json is not null);
    }

    [Theory]
    [InlineData("repository_id", "123", """{"claim":"/repository_id","op":"eq","value":"123"}""")]
    [InlineData("urgent", "true", """{"claim":"/urgent","op":"eq","value":"true"}""")]
    [InlineData("cost/day", "1", """{"claim":"/cost/day","op":"eq","value":"1"}""")]
    public void Claim_is_compared_as_text_and_is_not_a_form_field(string field, string value, string json)
    {
        var fields = new ComparisonFields(field, "eq", value, "") { Source = ComparisonFields.Claim };

        PolicyJson.WriteCompact(fields.ToCondition(Form).Condition).ShouldBe(json);
    }

    [Theory]
    [InlineData("""{"claim":"/runner_id","op":"eq","value":1}""", true)]
    [InlineData("""{"claim":"/cost~1day","op":"in","value":["1","2"]}""", true)]
    [InlineData("""{"claim":"/kubernetes.io/namespace","op":"exists"}""", true)]
    [InlineData("""{"claim":"","op":"exists"}""", false)]
    [InlineData("""{"path":"/a","claim":"/a","op":"exists"}""", false)]
    [InlineData("""{"path":"/count","op":"eq","value":"1"}""", true)]
    [InlineData("""{"path":"/hours","op":"gt","value":24}""", true)]
    [InlineData("""{"path":"/cost~1day","op":"ge","value":1e4}""", true)]
    [InlineData("""{"path":"/order/id","op":"exists"}""", true)]
    [InlineData("""{"path":"/a","op":"in","value":["x,y"]}""", false)]
    [InlineData("""{"path":"/a","op":"in","value":[1,"1"]}""", false)]
    [InlineData("""{"path":"/a","op":"startsWith","value":"rm "}""", false)]
    [InlineData("""{"path":"/a","op":"eq","value":"x\ny"}""", false)]
    [InlineData("""{"path":"/a","op":"eq","value":null}""", false)]
    [InlineData("""{"path":"","op":"contains","value":"x"}""", false)]
    [InlineData("""{"fact":"/time/hour","op":"ge","value":18}""", true)]
    [InlineData("""{"not":{"fact":"/time/weekday","op":"in","value":["sat","sun"]}}""", true)]
    [InlineData("""{"not":{"fact":"/initiator/groups","op":"contains","value":"group:leads"}}""", true)]
    [InlineData("""{"path":"/a","op":"ge","value":{"now":"-P1Y"}}""", true)]
    [InlineData("""{"path":"/a","op":"lt","value":{"now":"P1DT2H"}}""", false)]
    [InlineData("""{"some":"/files","where":{"path":"","op":"startsWith","value":"db/"}}""", true)]
    [InlineData("""{"every":"/files","where":{"path":"","op":"startsWith","value":"db/"}}""", false)]
    [InlineData("""{"some":"/items","where":{"path":"/kind","op":"eq","value":"book"}}""", false)]
    public void Condition_is_shown_as_a_comparison_only_if_that_keeps_it_unchanged(string json, bool isComparison)
    {
        var fields = ConditionFields.Of(PolicyJson.ReadPart<Condition>(json)!, Form);

        (fields.Comparison is not null).ShouldBe(isComparison);
        PolicyJson.WriteCompact(fields.ToCondition(Form).Condition).ShouldBe(json);
    }
}
