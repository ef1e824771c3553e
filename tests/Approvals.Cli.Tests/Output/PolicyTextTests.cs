using System.Text.Json;
using Approvals.Cli.Output;

namespace Approvals.Cli.Tests.Output;

public sealed class PolicyTextTests
{
    [Theory]
    [InlineData("{'stages':[{'name':'DBA','mandatory':true,'rules':[{'from':['user:ann']}]}]}", "DBA: (mandatory) 1 of user:ann")]
    [InlineData("{'stages':[{'name':'DBA','rules':[{'from':['user:ann']}]}]}", "DBA: 1 of user:ann")]
    [InlineData("{'escalation':[{'afterMs':3600000,'to':['user:ann']}]}", "after 1h add user:ann")]
    [InlineData("{'escalation':[{'afterMs':null,'to':['user:ann']}]}", "when needed add user:ann")]
    public void Stages_and_escalation_levels_are_described_completely(string policy, string expected) =>
        PolicyText.Rules(JsonElement.Parse(policy.Replace('\'', '"'))).ShouldHaveSingleItem().Value.ShouldBe(expected);
}
