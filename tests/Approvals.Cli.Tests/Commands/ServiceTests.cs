using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary>The tool as it is installed, in a real shell, against the real service.</summary>
[Trait("Tier", "Release")]
public sealed partial class ServiceTests(RealService service) : IClassFixture<RealService>
{
    private static readonly string Requester = Tokens.Create("ci", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], ["ops"]);
    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    [Fact]
    public async Task Deployment_runs_after_the_approval()
    {
        using var shell = new Shell("""approvals request --title "Deploy 4711" --approver group:ops --wait -o json > answer.json && echo deployed; rm answer.json""", As(Requester));
        var id = await IdInAsync(shell);
        (await AsAsync(Ann, $"approvals approve {id} --comment 'Looks good.'")).Exit.ShouldBe(0);
        var run = await shell.EndAsync();
        run.Output.ShouldBe("deployed\n", run.Error);
    }

    [Fact]
    public async Task Terraform_plan_arrives_with_the_hash_that_sha256sum_prints()
    {
        var run = await AsAsync(Requester, """
            plan() { echo '{"format_version":"1.2","resource_changes":[{"address":"db.orders","change":{"actions":["create"],"after":{"password":"made-up"},"after_sensitive":{"password":true}}}]}'; }
            plan | sha256sum | cut -d ' ' -f 1
            plan | approvals request --title 'Apply 4730' --terraform-plan - --context sql=@<(printf 'SELECT 1;\r\n') -o json
            """);
        run.Exit.ShouldBe(0, run.Error);
        var lines = run.Output.Split('\n');
        var context = JsonNode.Parse(lines[1])!["context"]!;
        ((string?)context["planSha256"], (string?)context["sql"]).ShouldBe((lines[0], "SELECT 1;\r\n"));
        ((string?)context["plan"]!["resource_changes"]![0]!["change"]!["after"]!["password"]).ShouldBe("(sensitive)");
    }

    [Fact]
    public async Task Show_prints_artifacts_and_warnings_as_text()
    {
        var run = await AsAsync(Requester, """
            id=$(approvals request --title 'Migrate' --context sql=@<(printf 'DROP TABLE users;\nSELECT 1;\n') -o json | cut -d '"' -f 4)
            approvals show "$id"
            """);
        run.Output.ShouldContain("Contains 1 DROP statement", customMessage: run.Error);
        run.Output.ShouldMatch(@"DROP TABLE users; *\n\s+\| SELECT 1;");
    }

    [Fact]
    public async Task Deployment_does_not_run_after_a_rejection()
    {
        using var shell = new Shell("""approvals request --title "Deploy 4712" --approver group:ops --wait && echo deployed; echo "exit code ${PIPESTATUS[0]}" """, As(Requester));
        var id = await IdInAsync(shell);
        (await AsAsync(Ann, $"approvals reject {service.Url}/approvals/{id} --reason 'Tests are red.'")).Exit.ShouldBe(0);
        var run = await shell.EndAsync();
        run.Output.ShouldContain("Tests are red.");
        run.Output.ShouldContain("exit code 10");
        run.Output.ShouldNotContain("deployed");
    }

    [Fact]
    public async Task Wait_goes_on_over_a_restart_of_the_service()
    {
        using var shell = new Shell("approvals request --title 'Deploy 4713' --approver group:ops --wait", As(Requester));
        var id = await IdInAsync(shell);
        await service.KillAsync();
        await shell.SaysAsync("Waiting for the server: ");
        await service.StartAsync();
        await PostAsync(Ann, $"/api/approvals/{id}/approve", "{}");
        (await shell.EndAsync()).Exit.ShouldBe(0);
    }

    [Fact]
    public async Task Interrupted_request_is_found_again_by_its_key()
    {
        // What a shell starts in the background ignores Ctrl-C, and so would everything that the tests start when they run there.
        using var shell = new Shell("exec env --default-signal=INT approvals request --title 'Deploy 4714' --approver group:ops --wait", As(Requester));
        var id = await IdInAsync(shell);
        await shell.SaysAsync("--idempotency-key ");
        var key = shell.Error.Split("--idempotency-key ")[1].Split('\n')[0];
        shell.Send("INT");
        (await shell.EndAsync()).Exit.ShouldBe(130);
        var again = await AsAsync(Requester, $"approvals request --title 'Deploy 4714' --approver group:ops --idempotency-key {key} -o json");
        JsonNode.Parse(again.Output)!["id"]!.GetValue<string>().ShouldBe(id);
    }

    [Theory]
    [InlineData("exec env --default-signal=INT approvals", "INT")]
    [InlineData("exec approvals", "TERM", "TERM")]
    [InlineData("exec env --default-signal=HUP approvals", "HUP", "HUP")]
    [InlineData("sleep 0; approvals", "KILL")]
    public async Task Request_is_withdrawn_when_its_command_or_the_shell_around_it_is_ended(string tool, params string[] signals)
    {
        using var shell = new Shell($"{tool} request --title 'Deploy 4720' --approver group:ops --wait --cancel-on-exit; true", As(Requester));
        var id = await IdInAsync(shell);
        // Some programs, such as timeout, send their signal twice.
        foreach (var signal in signals)
            shell.Send(signal);
        (await shell.EndAsync()).Error.ShouldContain("The request was cancelled.");
        (await AsAsync(Requester, $"approvals wait {id}")).Exit.ShouldBe(12);
    }

    [Fact]
    public async Task Request_is_withdrawn_when_its_terminal_is_closed()
    {
        // This program is the terminal, so what the tool writes to standard error comes out here.
        using var terminal = new Shell("TERM=xterm exec script -qfc \"approvals request --title 'Deploy 4722' --approver group:ops --wait --cancel-on-exit\" /dev/null", As(Requester));
        await Eventually.Async(() => PageLink().IsMatch(terminal.Output), TimeSpan.FromSeconds(60));
        terminal.Send("KILL");
        (await AsAsync(Requester, $"approvals wait {PageLink().Match(terminal.Output).Groups["id"].Value} --wait-for 30s")).Exit.ShouldBe(12);
    }

    [Theory]
    [InlineData("approvals whoami", false)]
    [InlineData("approvals whoami > /dev/null", false)]
    [InlineData("approvals whoami 2>&1 | cat", true)]
    public async Task Error_code_comes_first_unless_standard_error_is_a_terminal(string command, bool isFirst)
    {
        var run = await AsAsync("wrong", $"script -qec '{command}' /dev/null");

        run.Output.Contains(" (unauthenticated)", StringComparison.Ordinal).ShouldBe(!isFirst, run.Output);
        run.Output.Contains("unauthenticated: The token", StringComparison.Ordinal).ShouldBe(isFirst, run.Output);
    }

    [Fact]
    public async Task Standard_input_is_UTF_8_too()
    {
        var run = await AsAsync(Requester, """printf '{"customer":"M\374ller"}' | approvals request --title 'Deploy 4721' --context @-""");
        (run.Exit, run.Error).ShouldBe((2, "Standard input is not valid UTF-8 text. Save it as UTF-8 and try again.\n"));
        run = await AsAsync(Requester, """printf '{"customer":"M\303\274ller"}' | approvals request --title 'Deploy 4721' --context @- -o json""");
        JsonNode.Parse(run.Output)!["context"]!["customer"]!.GetValue<string>().ShouldBe("Müller");
    }

    [Fact]
    public async Task Watch_prints_what_happens_until_the_decision()
    {
        var id = await CreateAsync("Deploy 4715");
        using var all = new Shell("exec approvals watch -o json", As(Operator));
        using var one = new Shell($"approvals watch {id}", As(Requester));
        // The events from the first frame on are seen, and nothing tells when it has come. So a comment is written until both have seen one.
        using var http = new HttpClient { BaseAddress = new Uri(service.Url), DefaultRequestHeaders = { Authorization = new("Bearer", Ann) } };
        await Eventually.Async(async () =>
        {
            using var commented = await http.PostAsync($"/api/approvals/{id}/comments", new StringContent("""{"text":"Hm."}""", null, "application/json"));
            return all.Output.Contains(id, StringComparison.Ordinal) && one.Output.Contains("Deploy 4715", StringComparison.Ordinal);
        }, TimeSpan.FromSeconds(90));
        await PostAsync(Ann, $"/api/approvals/{id}/reject", """{"reason":"No"}""");
        var run = await one.EndAsync();
        run.Exit.ShouldBe(10, run.Error);
        run.Output.ShouldContain("rejected");
        JsonNode.Parse(all.Output.Split('\n')[0])!["id"]!.GetValue<string>().ShouldBe(id);
    }

    [Fact]
    public async Task Watch_ends_when_nobody_reads_its_output_any_more()
    {
        // The reader closes the pipe before it prints, so that nobody reads the next event.
        using var shell = new Shell("""set -o pipefail; approvals watch -o json | { read -r line; exec <&-; echo "$line"; }""", As(Operator));
        await Eventually.Async(async () =>
        {
            await CreateAsync("Deploy 4718");
            return shell.Output.Length > 0;
        }, TimeSpan.FromSeconds(90));
        await CreateAsync("Deploy 4719");
        (await shell.EndAsync()).Exit.ShouldBe(0);
    }

    [Fact]
    public async Task Commands_of_the_host_run_with_its_arguments_and_exit_codes()
    {
        var environment = service.Settings.Select(setting => (setting.Key, setting.Value)).Append(("APPROVALS_HOST_DLL", TestedPrograms.Server)).ToList();
        await CreateAsync("Deploy 4717");
        var run = await Shell.RunAsync("approvals audit verify", environment);
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("0 faults");
        (await Shell.RunAsync("approvals audit export | grep -m 1 approvalId", environment)).Output.ShouldStartWith("""{"approvalId":""");
        (await Shell.RunAsync("approvals audit verify --no-such-option 7", environment)).Exit.ShouldBe(2);
        var findings = JsonNode.Parse((await Shell.RunAsync("approvals -o json doctor --Database:Provider=oracle", environment)).Output)!.AsArray();
        findings.ShouldContain(finding => finding!["severity"]!.GetValue<string>() == "wrong" && finding["text"]!.GetValue<string>().Contains("Database:Provider", StringComparison.Ordinal));
    }

    private IEnumerable<(string Name, string Value)> As(string token) => [("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", token)];

    private Task<Run> AsAsync(string token, string command) => Shell.RunAsync(command, As(token));

    private async Task<string> CreateAsync(string title) =>
        JsonNode.Parse(await PostAsync(Requester, "/api/approvals", $$"""{"title":"{{title}}","approvers":["group:ops"]}"""))!["id"]!.GetValue<string>();

    /// <summary>For what a test does not show of the tool, because most of the time of these tests goes into its starts.</summary>
    private async Task<string> PostAsync(string token, string path, string body)
    {
        using var http = new HttpClient { BaseAddress = new Uri(service.Url), DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
        using var answer = await http.PostAsync(path, new StringContent(body, null, "application/json"));
        var text = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(text);
        return text;
    }

    /// <summary>The id in the link that a request prints while it waits.</summary>
    private static async Task<string> IdInAsync(Shell shell)
    {
        await shell.SaysAsync("/approvals/");
        return PageLink().Match(shell.Error).Groups["id"].Value;
    }

    [GeneratedRegex("/approvals/(?<id>[0-9a-f-]{36})", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PageLink();
}
