using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests;

[Trait("Tier", "Exhaustive")]
public sealed class EveryonePolicyTests(RealService service) : IClassFixture<RealService>
{
    [Fact]
    public async Task Engineer_is_told_why_a_policy_is_unavailable_until_it_is_open_to_everyone()
    {
        var engineer = Tokens.Create("eve", ["requester"], ["engineering"]);
        string[] request = ["request", "--title", "Taxi", "-o", "json"];
        await ApplyAsync("""{"name":"production","requesters":["group:engineering"],"timeoutMs":"30m"}""");
        await ApplyAsync("""{"name":"expenses"}""");

        var refused = await Run.Async(service, engineer, [.. request, "--policy", "expenses"]);
        await ApplyAsync("""{"name":"expenses","everyone":true}""");

        refused.Error.ShouldContain("You are listed as a requester in production");
        (await Run.Async(service, engineer, [.. request, "--policy", "expenses"])).Output.ShouldContain("expenses");
        (await Run.Async(service, engineer, request)).Output.ShouldContain("production");
        (await Run.Async(service, engineer, ["policy", "list"])).Output.ShouldContain("everyone");
        var withoutRole = Tokens.Create("ann", ["approver"], []);
        (await Run.Async(service, withoutRole, [.. request, "--policy", "expenses"])).Error.ShouldContain("requester role");
    }

    private async Task ApplyAsync(string policy)
    {
        var run = await Run.Async(service, Tokens.Create("olivia", ["operator"], []), ["policy", "apply", "-"], policy);
        run.Exit.ShouldBe(0, run.Error);
    }
}
