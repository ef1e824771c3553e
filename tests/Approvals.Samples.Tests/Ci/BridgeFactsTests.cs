using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The facts, context and files of the samples that wait without a runner.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class BridgeFactsTests(LiveService service)
{
    private const string Sql = "DROP TABLE größe;\n";

    private const string AzureFacts = """, "Commit": "4711abc", "Ref": "refs/heads/main", "Repository": "shop", "BuildId": "7" """;

    private readonly string name = $"acme/{Guid.NewGuid():N}";
    private readonly int port = Ports.Free();

    private string Title => $"Deploy {name} to production";

    [Fact]
    public async Task GitLab_bridge_sends_facts_the_context_and_the_files_of_the_commit()
    {
        var job = new GitLabJob(7);
        await using var gitlab = new FakeGitLab(name, job);
        gitlab.Files[(job.Commit, "db/new table.sql")] = Encoding.UTF8.GetBytes(Sql);
        gitlab.Files[(job.Commit, "latin1.txt")] = Encoding.Latin1.GetBytes(Sql);
        gitlab.Files[(job.Commit, "long.txt")] = Encoding.UTF8.GetBytes(new string('"', 200_000));
        await gitlab.StartAsync();
        await using var bridge = StartBridge(
            gitlab,
            ("APPROVAL_CONTEXT", """{"ref": "v1", "team": "shop"}"""),
            ("APPROVAL_FILES", "db/new table.sql\nlatin1.txt\nlong.txt"));

        var context = (await service.FindAsync(Title)).GetProperty("context");

        Texts(context, "commit", "ref", "repository", "team").ShouldBe([job.Commit, "v1", name, "shop"]);
        var files = context.GetProperty("files");
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Sql)));
        Texts(files[0], "name", "sha256", "content").ShouldBe(["db/new table.sql", digest, Sql]);
        Texts(files[1], "content", "omitted").ShouldBe([null, "The file is not UTF-8 text."]);
        Texts(files[2], "content", "omitted").ShouldBe([null, "The file is too large for the request."]);
    }

    [Theory]
    [InlineData("false", null)]
    [InlineData("true", "main")]
    public async Task GitLab_bridge_finds_its_request_after_a_restart(string sendsFacts, string? gitRef)
    {
        var job = new GitLabJob(7);
        await using var gitlab = new FakeGitLab(name, job);
        await gitlab.StartAsync();
        await using (StartBridge(gitlab, ("APPROVAL_FACTS", sendsFacts)))
            Texts((await service.FindAsync(Title)).GetProperty("context"), "ref").ShouldBe([gitRef]);
        await service.ApproveAsync(Title);

        await using var bridge = StartBridge(gitlab, ("APPROVAL_FACTS", sendsFacts));

        await Eventually.Async(() => !job.IsWaiting, because: "the job did not start");
        job.Answers.ShouldBe(["approved", "play"]);
    }

    [Fact]
    public async Task GitLab_bridge_refuses_a_context_that_is_not_an_object_and_reports_a_missing_file()
    {
        await using var gitlab = new FakeGitLab(name, new GitLabJob(7));
        await gitlab.StartAsync();

        await using var refused = StartBridge(gitlab, ("APPROVAL_CONTEXT", "[1]"));
        await using var bridge = StartBridge(gitlab, ("APPROVAL_FILES", "missing.sql"));

        (await refused.ExitAsync()).ShouldBe(1);
        refused.Output.ShouldBe("The context must be a JSON object.\n");
        await Eventually.Async(() => bridge.Output.Contains("Could not read missing.sql at commit commit-7", StringComparison.Ordinal));
        (await service.PendingAsync(Title)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Azure_check_sends_facts_the_context_and_the_files_of_the_commit()
    {
        await using var azure = await FakeEndpoint.StartAsync(_ => Sql);
        await using var handler = await StartHandlerAsync(azure);

        await PostAsync(azure, AzureFacts + """, "Context": {"repository": "acme/shop"}, "Files": ["db/new table.sql"]""");

        var approval = await service.FindAsync(Title);
        var context = approval.GetProperty("context");
        Texts(context, "commit", "ref", "repository").ShouldBe(["4711abc", "refs/heads/main", "acme/shop"]);
        Texts(context.GetProperty("files")[0], "name", "content").ShouldBe(["db/new table.sql", Sql]);
        approval.GetProperty("link").GetString().ShouldBe(azure.Url + "/project/_build/results?buildId=7");
        var download = await azure.NextAsync();
        download.Path.ShouldStartWith(
            "/project/_apis/git/repositories/shop/items?path=db%2Fnew+table.sql&versionDescriptor.version=4711abc");
        download.Authorization.ShouldBe("Bearer azure-token");
    }

    [Fact]
    public async Task Azure_check_omits_unknown_variables()
    {
        await using var azure = await FakeEndpoint.StartAsync();
        await using var handler = await StartHandlerAsync(azure);

        await PostAsync(azure, """, "Commit": "$(Build.SourceVersion)", "BuildId": "$(Build.BuildId)" """);

        var approval = await service.FindAsync(Title);
        Texts(approval.GetProperty("context"), "commit").ShouldBe([null]);
        approval.GetProperty("link").GetString().ShouldBeNull();
    }

    [Theory]
    [InlineData(""", "Context": "text" """, "Context must be a JSON object.")]
    [InlineData(""", "Files": "a.sql" """, "Files must be a list of paths.")]
    [InlineData(""", "Ref": "a", "StartedBy": "" """, "'StartedBy' appears twice")]
    public async Task Azure_check_refuses_an_invalid_body(string members, string message)
    {
        await using var azure = await FakeEndpoint.StartAsync();
        await using var handler = await StartHandlerAsync(azure);

        var (status, text) = await PostAsync(azure, members);

        status.ShouldBe(400);
        text.ShouldContain(message);
    }

    [Fact]
    public async Task Default_facts_of_a_bridge_do_not_make_a_policy_approve()
    {
        var requester = $"azure-{Guid.NewGuid():N}";
        var root = Tokens.Create("root@example.com", ["operator"], []);
        var key = await service.SendAsync(HttpMethod.Post, "/api/keys", new { name = requester, roles = (string[])["requester"] }, root);
        await service.PutPolicyAsync(requester, JsonElement.Parse($$"""
            {
              "requesters": ["service:{{requester}}"], "approvers": ["group:ops"],
              "autoApprove": {"path": "/repository", "op": "eq", "value": "shop"}
            }
            """));
        await using var azure = await FakeEndpoint.StartAsync();
        await using var handler = await StartHandlerAsync(azure, ("APPROVALS_TOKEN", key.GetProperty("key").GetString()!));

        await PostAsync(azure, AzureFacts);

        var context = (await service.FindAsync(Title)).GetProperty("context");
        Texts(context, "repository").ShouldBe([null]);
        Texts(context.GetProperty("ci"), "repository").ShouldBe(["shop"]);
    }

    [Fact]
    public async Task Argo_workflow_sends_its_context_and_a_link()
    {
        var workflow = $"deploy-{Guid.NewGuid():N}";
        var engine = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines/argo_engine.py");
        var parameters = JsonSerializer.Serialize(new { context = """{"commit": "4711abc"}""", ui = "https://argo.example.com" });
        await using var run = Sample.Start(service, Sample.Python, [engine, "argo/workflow.yaml", workflow], ("PARAMETERS", parameters));

        var approval = await service.FindAsync("Deploy " + workflow);

        Texts(approval.GetProperty("context"), "commit").ShouldBe(["4711abc"]);
        approval.GetProperty("link").GetString().ShouldBe("https://argo.example.com/workflows/argo/" + workflow);
    }

    private static string?[] Texts(JsonElement value, params string[] names) =>
        [.. names.Select(member => value.TryGetProperty(member, out var text) ? text.GetString() : null)];

    private Sample StartBridge(FakeGitLab gitlab, params (string Name, string Value)[] environment) =>
        Sample.Start(service, Sample.Python, ["gitlab/deployments.py"], [.. gitlab.Variables, .. environment]);

    private async Task<Sample> StartHandlerAsync(FakeEndpoint azure, params (string Name, string Value)[] environment)
    {
        var variables = new AzureCheck(azure.Url, port).Variables;
        var handler = Sample.Start(service, Sample.Python, ["azure-devops/check.py"], [.. variables, .. environment]);
        await handler.ListeningAsync();
        return handler;
    }

    private Task<(int Status, string Text)> PostAsync(FakeEndpoint azure, string members) =>
        new AzureCheck(azure.Url, port).PostAsync(Title, $"{Guid.NewGuid()}", members: members);
}
