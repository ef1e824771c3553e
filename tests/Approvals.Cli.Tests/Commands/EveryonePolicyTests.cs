using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

[Trait("Tier", "CI")]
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

    [Fact]
    public async Task Bound_person_cannot_run_a_command_as_a_small_expense()
    {
        var person = Tokens.Create("sam", ["requester"], ["sre"]);
        string[] expense = ["--policy", "petty-cash", "--context", """{"amount":1}"""];
        await ApplyAsync("""{"name":"deploy","requesters":["group:sre"]}""");
        await ApplyAsync("""{"name":"petty-cash","everyone":true,"autoApprove":{"path":"/amount","op":"le","value":50}}""");

        var run = await Run.Async(service, person, ["run", "--url", service.Url, "--token", person, .. expense, "--", "echo", "deployed"]);

        run.Exit.ShouldNotBe(0);
        run.Error.ShouldContain("You cannot run this under policy petty-cash");
        (await Run.Async(service, person, ["request", "--title", "Taxi", "--wait", .. expense])).Exit.ShouldBe(0);

        var file = Path.Combine(Directory.CreateTempSubdirectory().FullName, "deploy.yaml");
        await File.WriteAllTextAsync(file, """
            id: deploy
            jobs:
              - {id: gate, type: approval, config: {title: Taxi, policy: petty-cash, context: {amount: 1}}}
              - {id: deploy, type: sh, dependencies: [gate], config: {run: echo deployed}}
            """);
        var workflow = await Run.Async(service, person, ["workflow", "run", file]);
        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);

        workflow.Exit.ShouldNotBe(0);
        workflow.Error.ShouldContain("You cannot run this under policy petty-cash");
    }

    [Theory]
    [InlineData("request --file -", """{"title":"Taxi",TERMS,"execution":{"commands":[{"jobId":"deploy"}]}}""")]
    [InlineData("workflow run -", """
        {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Taxi",TERMS}},
          {"id":"deploy","type":"sh","dependencies":["gate"],"config":{"run":"echo LONG"}}]}
        """)]
    public async Task Workflow_of_any_length_is_refused_as_a_small_expense(string command, string input)
    {
        await ApplyAsync("""{"name":"deploy","requesters":["group:sre"]}""");
        await ApplyAsync("""{"name":"petty-cash","everyone":true,"autoApprove":{"path":"/amount","op":"le","value":50}}""");
        input = input.Replace("TERMS", """ "policy":"petty-cash","context":{"amount":1}""", StringComparison.Ordinal)
            .Replace("LONG", new string('x', 40_000), StringComparison.Ordinal);

        var run = await Run.Async(service, Tokens.Create("sam", ["requester"], ["sre"]), command.Split(' '), input);

        run.Exit.ShouldNotBe(0);
        run.Error.ShouldContain("You cannot run this under policy petty-cash");
    }

    private async Task ApplyAsync(string policy)
    {
        var run = await Run.Async(service, Tokens.Create("olivia", ["operator"], []), ["policy", "apply", "-"], policy);
        run.Exit.ShouldBe(0, run.Error);
    }
}
