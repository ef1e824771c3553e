using System.Text.Json;
using Approvals.Domain.Policy;

namespace Approvals.Domain.Tests.NamedPolicies;

public sealed class ApproverChoiceTests
{
    private const string Large = "{'path':'/amount','op':'gt','value':1000}";

    [Theory]
    [InlineData("'name':'CFO',", "stage “CFO”")]
    [InlineData("", "stage 3")]
    public void Error_names_the_stage_whose_only_approver_is_the_requester(string name, string expected)
    {
        var policy = PolicyJson.Parse($$"""
            {'stages':[{'rules':[{'from':['group:finance']}]},{'when':{'not':{{Large}} },'rules':[{}]},
              { {{name}} 'when':{{Large}},'rules':[{'from':['user:rita']}]}]}
            """);

        PolicyJson.Admit(policy, "{'amount':1500}").Errors["stages"].ShouldHaveSingleItem().ShouldBe(
            $"There are not enough approvers in {expected}. Self-approval is not allowed, so user:rita (the requester) cannot vote. "
            + "Ask an operator to add an approver or a fallback to the policy.");
    }

    [Theory]
    [InlineData(1, "in stage 3. An earlier stage needs the same people")]
    [InlineData(2, "in stage 3. The rules need more approvals")]
    public void Error_of_a_policy_counts_its_conditional_stages(int min, string expected)
    {
        var (_, errors) = PolicyJson.Validate($$"""
            {'stages':[{'rules':[{'from':['user:ann']}]},{'when':{{Large}},'rules':[{}]},{'rules':[{'min':{{min}},'from':['user:ann']}]}]}
            """);

        errors["stages"].ShouldHaveSingleItem().ShouldContain(expected);
    }

    [Theory]
    [InlineData("42", "owners-42")]
    [InlineData("42.0", "owners-42")]
    [InlineData("4.2e1", "owners-42")]
    [InlineData("9007199254740993", "owners-9007199254740993")]
    [InlineData("4.2", null)]
    [InlineData("1e999", null)]
    [InlineData("true", null)]
    public void Lookup_inserts_an_integer(string value, string? group) =>
        (new Lookup("group:owners-{/project}").GroupIn(JsonElement.Parse($$"""{"project":{{value}} }"""))?.Name).ShouldBe(group);
}
