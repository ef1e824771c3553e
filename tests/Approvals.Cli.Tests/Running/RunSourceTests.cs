using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Requests from a Git checkout say what they ship, against the real server.</summary>
[Trait("Tier", "CI")]
public sealed partial class RunSourceTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    /// <summary>Creates the checkout <c>shop</c> with two commits, and enters it.</summary>
    public const string Shop = """
        git init -q -b main shop; cd shop; git remote add origin https://ci:s3cret@github.com/acme/shop.git
        for subject in 'Add a cart' 'Skip 3-D Secure'
        do echo "$subject" > cart; git add cart; git -c user.name=a -c user.email=a@example.com commit -q -m "$subject"; done

        """;

    private const string GoesBack = "Warning: This request goes back from ";

    private readonly RunScripts scripts = new(service);
    private readonly string group = $"shop-{Guid.NewGuid():N}";

    private string Ask => $"{RunScripts.Ask} --concurrency {group}";

    private string Request => $"approvals request --title Deploy --approver group:ops --concurrency {group}";

    public void Dispose() => scripts.Dispose();

    [Fact]
    public async Task Deployment_reports_its_commits_and_show_and_list_name_them()
    {
        var id = await AskAsync($"{Shop}{Ask} --wait-for 1s -- true");

        var approval = await scripts.Ann.GetAsync(id);
        SubjectsOf(approval).ShouldBe(["Skip 3-D Secure", "Add a cart"]);
        ((string)approval["source"]!["repository"]!).ShouldContain("github.com/acme/shop");
        ((string)approval["source"]!["ref"]!).ShouldBe("main");
        approval.ToJsonString().ShouldNotContain("s3cret");
        (await AsAnnAsync("show", id)).ShouldMatch($"Title +true\nCommit +[0-9a-f]{{7}} Skip 3-D Secure\nConcurrency +{group}\n");
        (await AsAnnAsync("list")).ShouldContain($"true · {group}: Skip 3-D Secure");
        await scripts.Ann.ApproveAsync(id);
        (await AsAnnAsync("history")).ShouldContain($"true · {group}: Skip 3-D Secure");
    }

    [Fact]
    public async Task No_attach_leaves_out_the_subjects()
    {
        var id = await AskAsync($"{Shop}{Ask} --no-attach --wait-for 1s -- true");
        SubjectsOf(await scripts.Ann.GetAsync(id)).ShouldBe([null, null]);
    }

    [MatrixTheory(CiCases = 2)]
    [InlineData("true", "", false)]
    [InlineData("rm -rf .git", "--concurrency outside", false)]
    [InlineData("chown -R nobody .", "--concurrency owner --no-pin .", false)]
    [InlineData("chown -R nobody .; export CI=true", "--concurrency owner", true)]
    [InlineData("git checkout -q --detach; git remote remove origin", "--concurrency detached", true)]
    [InlineData("git checkout -q -b $'a\\xe2\\x80\\xaeb'", "--concurrency hidden", true)]
    [InlineData("git -c user.name=a -c user.email=a commit -q --allow-empty -m $'a\\xe2\\x80\\xae\\e'$(printf %0400d 1)",
        "--concurrency odd", true)]
    public async Task Request_is_created_with_or_without_a_source(string setup, string options, bool hasSource)
    {
        var id = await AskAsync($"{Shop}{setup}; {RunScripts.Ask} {options} --wait-for 1s -- true");
        ((await scripts.Ann.GetAsync(id))["source"] is not null).ShouldBe(hasSource);
    }

    [Fact]
    public async Task First_source_of_a_group_costs_two_more_Git_processes()
    {
        await scripts.RunAsync(Shop);
        await AskAsync($"cd shop; GIT_TRACE=$PWD/../without {RunScripts.Ask} --wait-for 1s -- true");
        await AskAsync($"cd shop; GIT_TRACE=$PWD/../with {Ask} --wait-for 1s -- true");

        CountProcesses("with").ShouldBe(CountProcesses("without") + 2);

        int CountProcesses(string trace) =>
            File.ReadLines(scripts.Folder.PathOf(trace)).Count(line => line.Contains("built-in: git", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Jobs_with_different_clone_depths_share_one_request()
    {
        var command = $"export CI=true; {Ask} --idempotency-key {Guid.NewGuid()} --wait-for 1s -- echo deployed";
        const string Clone = """
            git clone -q --depth 1 file://$PWD/shop shallow; cd shallow; git remote set-url origin git@github.com:acme/shop.git
            """;
        await scripts.Ann.ApproveAsync(await AskAsync(Shop + command));

        var later = await scripts.RunAsync($"{Clone}; {command}");

        (later.Exit, later.Output).ShouldBe((0, "deployed\n"), later.Error);
    }

    [Fact]
    public async Task Retry_of_an_old_job_warns_in_its_log_and_can_be_approved()
    {
        var (newer, _) = await scripts.ApproveAfterAsync($"{Shop}{Ask} -- true", "true");
        newer.Error.ShouldNotContain(GoesBack);
        using var older = scripts.Start($"cd shop; git checkout -q HEAD~; {Ask} -- echo deployed");
        var id = await Approver.IdInAsync(older);

        await older.SaysAsync(GoesBack);
        (await AsAnnAsync("show", id)).Split("This request goes back from").Length.ShouldBe(2);
        await scripts.Ann.ApproveAsync(id);

        (await older.EndAsync()).Output.ShouldBe("deployed\n");
    }

    [Fact]
    public async Task Slower_build_of_an_older_commit_warns_and_leaves_the_newer_request_pending()
    {
        var newer = await AskAsync($"{Shop}{Ask} --wait-for 1s -- true");

        var older = await scripts.RunAsync($"cd shop; git checkout -q HEAD~; {Ask} --wait-for 2s -- true");

        older.Error.ShouldContain(GoesBack);
        ((string)(await scripts.Ann.GetAsync(newer))["status"]!).ShouldBe("pending");
    }

    [Theory]
    [InlineData("")]
    [InlineData("--wait-for 1s")]
    public async Task Request_command_warns_and_still_prints_the_request_as_JSON(string options)
    {
        await scripts.RunAsync(Shop + Request);

        var older = await scripts.RunAsync($"cd shop; git checkout -q HEAD~; {Request} {options} -o json");

        older.Error.ShouldContain(GoesBack);
        SubjectsOf(JsonNode.Parse(older.Output)!).ShouldBe(["Add a cart"]);
    }

    [Fact]
    public async Task Gate_of_a_workflow_reports_its_commits_and_warns()
    {
        WriteWorkflow();
        var (_, first) = await scripts.ApproveAfterAsync($"{Shop}approvals workflow run ../w.json", "true");
        SubjectsOf(await scripts.Ann.GetAsync(first)).ShouldBe(["Skip 3-D Secure", "Add a cart"]);

        var (older, _) = await scripts.ApproveAfterAsync("cd shop; git checkout -q HEAD~; approvals workflow run ../w.json", "true");

        older.Exit.ShouldBe(0, older.Error);
        older.Error.ShouldContain(GoesBack);
    }

    private static IEnumerable<string?> SubjectsOf(JsonNode approval) => SubjectsIn(approval["source"]!["commits"]);

    private void WriteWorkflow() => scripts.Folder.Write("w.json", $$$"""
        {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Go","approvers":["group:ops"],"concurrency":"{{{group}}}"}},
          {"id":"deploy","type":"step","dependencies":["gate"],"config":{"run":"true"}}]}
        """);

    /// <returns>The ID of the request, which is still pending.</returns>
    private async Task<string> AskAsync(string script)
    {
        var run = await scripts.RunAsync(script);
        run.Exit.ShouldBe(13, run.Error);
        return Approver.IdIn(run.Error)!;
    }

    private async Task<string> AsAnnAsync(params string[] arguments)
    {
        var run = await Run.Async(service, Tokens.Create("ann", ["approver", "auditor"], ["ops"]), arguments);
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }
}
