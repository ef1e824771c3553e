using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Deployments from a Git checkout outside CI, against the real server. Both policies approve automatically.</summary>
[Trait("Tier", "CI")]
public sealed class RunServiceTests(RealService service) : IClassFixture<RealService>, IAsyncLifetime, IDisposable
{
    private readonly string shop = $"shop-{Guid.NewGuid():N}"[..13];
    private readonly RunScripts scripts = new(service);

    private readonly HttpClient root = new()
    {
        BaseAddress = new Uri(service.Url + "/api/"),
        DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("root", ["operator"], [])) },
    };

    private string Staging => $"approvals run --policy staging --service {shop}";

    private string Production => $"approvals run --policy production --service {shop}";

    public async Task InitializeAsync()
    {
        await SaveAsync("staging", promoteFrom: null);
        await SaveAsync("production", promoteFrom: "staging");
        await SucceedAsync(GitHistory.Start, directory: ".");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        scripts.Dispose();
        root.Dispose();
    }

    [Fact]
    public async Task Commit_reaches_production_only_after_staging()
    {
        var early = await scripts.RunAsync($"cd shop; {Production} -- echo deployed");

        (early.Exit, early.Output).ShouldBe((ExitCodes.Rejected, ""), early.Error);
        early.Error.ShouldContain($"of {shop} has never run in staging.");

        var id = await SucceedAsync($"{Staging} -- true && {Production} --concurrency eu -- printenv APPROVALS_ID");

        (await SucceedAsync($"approvals show {id}")).ShouldMatch(
            $"Title +Deploy {shop} to production\nCommit +[0-9a-f]{{7}} first\n"
            + $"Service +{shop}\nEnvironment +production\nInstance +eu\nStatus");
        (await SucceedAsync("approvals history")).ShouldContain($"Deploy {shop} to production · eu: first");
    }

    [Fact]
    public async Task Dry_run_judges_the_commit_and_a_refused_rollback_does_not_run_without_its_mark()
    {
        (await SucceedAsync($"{Production} --dry-run -- true")).ShouldContain("has never run in staging");
        await SucceedAsync($"{Staging} -- true");
        (await SucceedAsync($"{Production} --dry-run -- true")).ShouldMatch("Would be +approved");

        var rollback = await scripts.RunAsync($"cd shop; {Staging} --rollback -- echo deployed");

        (rollback.Exit, rollback.Output).ShouldBe((ExitCodes.Error, ""), rollback.Error);
        rollback.Error.ShouldContain("is already live");
    }

    [Fact]
    public async Task Nested_runs_neither_wait_for_their_parent_nor_need_a_promotion()
    {
        const string Part = "approvals request --policy production --title Migrate --idempotency-key part --wait -o json";
        var inner = $"{Production} -- {Part} >../first.json; {Part} >../retry.json";

        await SucceedAsync($"{Staging} -- true && {Production} -- sh -ec '{inner}'");

        var first = await ReadAsync("first.json");
        ((string?)first["status"], first["deployment"]).ShouldBe(("approved", null));
        ((string?)(await ReadAsync("retry.json"))["id"]).ShouldBe((string?)first["id"]);
    }

    [Fact]
    public async Task Rollback_is_compared_with_the_live_commit_and_takes_its_service_from_a_file()
    {
        scripts.Folder.Write("request.json", $$"""{"policy": "staging", "service": "{{shop}}"}""");
        const string Commit = "git -c user.name=a -c user.email=a@example.com commit -qam second";
        await SucceedAsync($"echo 2 > first.txt; {Commit}; {Staging} -- true");

        var rollback = JsonNode.Parse(await SucceedAsync("approvals request --file ../request.json --rollback --revision HEAD~ -o json"))!;

        ((string?)rollback["title"]).ShouldBe($"Roll back {shop} in staging");
        ((string?)rollback["source"]!["comparisons"]![0]!["relation"]).ShouldBe("behind");
    }

    [Fact]
    public async Task Wait_does_not_pass_after_a_newer_deployment()
    {
        var older = JsonNode.Parse(await SucceedAsync($"approvals request --policy staging --service {shop} -o json"))!;
        await SucceedAsync($"approvals request --policy staging --service {shop} -o json | jq -r .id | xargs approvals wait");

        var late = await scripts.RunAsync($"approvals wait {older["id"]}");

        late.Exit.ShouldBe(ExitCodes.Expired, late.Error);
    }

    [Theory]
    [InlineData("true", "")]
    [InlineData("echo stamped > first.txt", "--no-pin first.txt")]
    public async Task Workflow_promotes_its_commit_from_staging(string test, string option)
    {
        WriteRelease(test);

        await SucceedAsync($"approvals workflow run ../w.yaml {option}");

        File.Exists(scripts.Folder.PathOf("deployed")).ShouldBeTrue();
    }

    [Fact]
    public async Task Workflow_does_not_promote_an_edit_that_appears_while_staging_runs()
    {
        WriteRelease(test: "echo fix | tee first.txt");

        var run = await scripts.RunAsync("cd shop; approvals workflow run ../w.yaml --journal ../run.jsonl");

        (run.Exit, File.Exists(scripts.Folder.PathOf("deployed"))).ShouldBe((ExitCodes.Rejected, false), run.Error);
        run.Error.ShouldContain("The checkout has uncommitted files.");
        run.Error.ShouldContain("To ask for another commit or other files, use a new journal file.");
    }

    [Theory]
    [InlineData("echo fix > first.txt", "The checkout has uncommitted files.")]
    [InlineData("echo broken > .git/index", "This request names no commit.")]
    public async Task Unpinned_checkout_is_promoted_only_without_edits(string change, string reason)
    {
        WriteRelease(test: "echo tested");
        await SucceedAsync($"{Staging} --no-pin . -- true && {Production} --no-pin . -- true");

        var command = await scripts.RunAsync($"cd shop; {change}; {Production} --no-pin . -- true");
        var workflow = await scripts.RunAsync("cd shop; approvals workflow run ../w.yaml --no-pin .");

        (command.Exit, workflow.Exit).ShouldBe((ExitCodes.Rejected, ExitCodes.Rejected), command.Error + workflow.Error);
        command.Error.ShouldContain(reason);
        workflow.Error.ShouldContain(reason);
    }

    [Fact]
    public async Task Untracked_file_is_not_promoted_if_only_its_directory_is_pinned()
    {
        await SucceedAsync($"{Staging} -- true");

        var run = await scripts.RunAsync($"cd shop; mkdir sql; echo 'SELECT 1' > sql/new.sql; {Production} --no-pin . --pin sql -- true");

        run.Exit.ShouldBe(ExitCodes.Rejected, run.Error);
        run.Error.ShouldContain("The checkout has uncommitted files.");
    }

    [Fact]
    public async Task Request_names_no_commit_if_its_edits_cannot_be_counted()
    {
        await SucceedAsync($"{Staging} -- true");

        var request = $"approvals request --policy production --service {shop} --wait";
        var run = await scripts.RunAsync($"cd shop; echo broken > .git/index; {request}");

        run.Exit.ShouldBe(ExitCodes.Rejected, run.Error);
        run.Error.ShouldContain("the request names no commit, because the checkout cannot be read: ");
    }

    [Fact]
    public async Task Workflow_with_local_edits_neither_passes_nor_counts_for_a_promotion()
    {
        WriteRelease(test: "echo tested");

        var edited = await scripts.RunAsync("cd shop; echo fix > first.txt; approvals workflow run ../w.yaml");
        var clean = await scripts.RunAsync($"cd shop; git checkout -q .; {Production} -- true");

        (edited.Exit, File.Exists(scripts.Folder.PathOf("deployed"))).ShouldBe((ExitCodes.Rejected, false), edited.Error);
        edited.Error.ShouldContain("The checkout has uncommitted files.");
        clean.Error.ShouldContain("has run in staging only with uncommitted files");
    }

    [Theory]
    [InlineData("echo fix > first.txt", "", "rejected")]
    [InlineData("echo fix > first.txt", "--revision HEAD", "approved")]
    [InlineData("echo fix > first.txt; export CI=true", "", "approved")]
    [InlineData("echo {} > untracked.json", "", "approved")]
    public async Task Request_is_not_promoted_with_the_edits_of_a_person(string change, string option, string status)
    {
        await SucceedAsync($"{Staging} -- true");

        var run = await scripts.RunAsync($"cd shop; {change}; approvals request --policy production --service {shop} {option} -o json");

        ((string?)JsonNode.Parse(run.Output)!["status"]).ShouldBe(status, run.Output);
    }

    [Fact]
    public async Task Errors_name_the_option()
    {
        var withoutEnvironment = await scripts.RunAsync($"{RunScripts.Ask} --service shop -- true");
        var otherService = await scripts.RunAsync(
            $"cd shop; approvals run --policy production --idempotency-key {shop} --service billing -- true\n"
            + $"{Production} --idempotency-key {shop} -- true");

        withoutEnvironment.Error.ShouldContain("--service: Name a policy that has an environment");
        otherService.Error.ShouldContain("which differs in --service.");
    }

    private void WriteRelease(string test) => scripts.Folder.Write("w.yaml", $$"""
        id: release
        jobs:
          - {id: staging, type: approval, config: {policy: staging, service: {{shop}} } }
          - {id: test, type: step, dependencies: [staging], config: {run: "{{test}}"} }
          - {id: production, type: approval, dependencies: [test], config: {policy: production, service: {{shop}} } }
          - {id: deploy, type: step, dependencies: [production], config: {run: touch ../deployed} }
        """);

    private async Task SaveAsync(string environment, string? promoteFrom)
    {
        var policy = new { environment, promoteFrom, approvers = new List<string> { "group:ops" }, autoApprove = true };
        using var saved = await root.PutAsJsonAsync("policies/" + environment, policy);
        saved.EnsureSuccessStatusCode();
    }

    private async Task<string> SucceedAsync(string script, string directory = "shop")
    {
        var run = await scripts.RunAsync($"cd {directory}\n{script}");
        run.Exit.ShouldBe(0, run.Error);
        return run.Output.Trim();
    }

    private async Task<JsonNode> ReadAsync(string file) => JsonNode.Parse(await File.ReadAllTextAsync(scripts.Folder.PathOf(file)))!;
}
