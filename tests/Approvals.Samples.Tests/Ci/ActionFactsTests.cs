using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The facts, context and files that the GitHub action and the Jenkins sample send.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class ActionFactsTests(LiveService service) : IDisposable
{
    private const string Sql = "-- Größe \"new\" C:\\tmp\r\n\tDROP TABLE orders;\f\u001b\n\n";

    private readonly JobWorkspace workspace = new();
    private readonly string title = $"Deploy {Guid.NewGuid():N}";

    public void Dispose() => workspace.Dispose();

    [Fact]
    public async Task Facts_come_from_the_variables_of_GitHub()
    {
        var approval = await RequestAsync();

        ShouldHaveContext(approval, $$"""{"commit": "{{CiPlatforms.Commit}}", "ref": "refs/heads/main", "repository": "acme/shop"}""");
        approval.GetProperty("link").GetString().ShouldBe("https://github.com/acme/shop/actions/runs/1001");
    }

    [Theory]
    [InlineData("true", true)]
    [InlineData("false", false)]
    public async Task Commits_that_ship_are_sent_with_the_facts(string facts, bool isSent)
    {
        await workspace.RunAsync(service, "git init -q; git -c user.name=Bob -c user.email=bob@example.com commit -q --allow-empty -m New");

        var approval = await RequestAsync(("APPROVAL_CONCURRENCY", title), ("APPROVAL_FACTS", facts));

        (approval.TryGetProperty("source", out var source) && source.ValueKind != JsonValueKind.Null).ShouldBe(isSent);
    }

    [Theory]
    [InlineData("\nDeploy\r\n\r\n4711\n", "Deploy 4711")]
    [InlineData("Deploy\t\u007f\u0085\u20284711", "Deploy 4711")]
    [InlineData("-n Größe  🚀 \\ \"quoted\" $HOME", "-n Größe  🚀 \\ \"quoted\" $HOME")]
    public async Task Title_concurrency_and_key_may_contain_any_character(string given, string sent)
    {
        var approval = await RequestAsync(("APPROVAL_TITLE", given), ("APPROVAL_CONCURRENCY", given), ("APPROVAL_RUN_KEY", title + given));

        approval.GetProperty("title").GetString().ShouldBe(sent);
        approval.GetProperty("concurrency").GetString().ShouldBe(sent);
    }

    [Fact]
    public async Task Service_needs_no_title()
    {
        var policy = Guid.NewGuid().ToString("N");
        await service.PutPolicyAsync(policy, new { approvers = new List<string> { "group:ops" }, environment = policy });
        (string, string)[] inputs =
        [
            ("inputs.url", service.Url), ("inputs.token", LiveService.ApiKey), ("inputs.title", ""), ("inputs.key", title),
            ("inputs.approvers", ""), ("inputs.policy", policy), ("inputs.service", "shop"), ("inputs.concurrency", "eu"),
        ];
        await using var run = await CiStep.GitHubActionInAsync(workspace.Folder, service, inputs, CiPlatforms.GitHub);

        var approval = await service.GetAsync((await run.AskedAsync())[0]);

        approval.GetProperty("title").GetString().ShouldBe($"Deploy shop to {policy}");
        approval.GetProperty("deployment").GetProperty("instance").GetString().ShouldBe("eu");
    }

    [Fact]
    public async Task Approvers_are_separated_by_commas_or_line_breaks()
    {
        var approval = await RequestAsync(("APPROVERS", " group:a ,\tgroup:Security Team\r\ngroup:b,\n"));

        string.Join('|', approval.GetProperty("approvers").EnumerateArray()).ShouldBe("group:a|group:security team|group:b");
    }

    [Fact]
    public async Task Jenkins_step_sends_the_facts_of_its_checkout()
    {
        await using var step = await CiStep.JenkinsAsync(service, workspace.Folder, title, environment: CiPlatforms.Jenkins);

        var approval = await service.GetAsync((await step.AskedAsync())[0]);

        foreach (var (fact, value) in new[] { ("commit", CiPlatforms.Commit), ("ref", "main"), ("repository", "acme/shop") })
            approval.GetProperty("context").GetProperty(fact).GetString().ShouldBe(value);
        approval.GetProperty("link").GetString().ShouldBe("https://ci.example.com/job/shop/7/");
    }

    [Theory]
    [InlineData("APPROVAL_FACTS", "false")]
    [InlineData("GITHUB_ACTIONS", "")]
    public async Task Request_has_no_facts_if_they_are_off_or_unknown(string variable, string value)
    {
        var approval = await RequestAsync((variable, value));

        ShouldHaveContext(approval, "{}");
        approval.GetProperty("link").GetString().ShouldBeNull();
    }

    [Fact]
    public async Task Link_that_the_server_refuses_is_left_out()
    {
        var approval = await RequestAsync(("GITHUB_SERVER_URL", "https://["));

        approval.GetProperty("context").GetProperty("repository").GetString().ShouldBe("acme/shop");
        approval.GetProperty("link").GetString().ShouldBeNull();
    }

    [Fact]
    public async Task Members_of_the_given_context_replace_the_defaults()
    {
        const string members = """
              "ref" : "v1, \"final\" }\\",
              "link": {"commit": [1, -2.5e3, true, null, {}, []], "reason": "The program that asked has ended."},
              "code": "expired", "größe": "\u00e4"
            """;

        var approval = await RequestAsync(("APPROVAL_CONTEXT", $"\r\n{{{members}}}\n"));

        ShouldHaveContext(approval, $$"""{"commit": "{{CiPlatforms.Commit}}", "repository": "acme/shop", {{members}}}""");
    }

    [Theory]
    [InlineData("APPROVAL_CONTEXT", "[1]", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", "build=4711", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", """{"digest": }""", "not valid JSON")]
    [InlineData("APPROVAL_CONTEXT", """{"a": 1,}""", "not valid JSON")]
    [InlineData("APPROVAL_CONTEXT", "{\"a\": \"two\nlines\"}", "not valid JSON")]
    [InlineData("APPROVAL_CONTEXT", """{"a": 1}, "allowSelfApproval": true, "tags": {"b": "c"}""", "not valid JSON")]
    [InlineData("APPROVAL_CONTEXT", """{"a": 1, "a": 2}""", "more than once")]
    [InlineData("APPROVAL_CONTEXT", """{"files": 3}""", "member named \"files\"")]
    [InlineData("APPROVAL_CONTEXT", "@missing.json", "missing.json")]
    [InlineData("APPROVAL_FILES", "deploy.sh\nno such.sql", "no such.sql is not a readable file")]
    [InlineData("APPROVAL_FILES", ".", ". is not a readable file")]
    [InlineData("APPROVERS", " , ", "names no principal")]
    [InlineData("APPROVAL_FACTS", "maybe", "APPROVAL_FACTS must be true or false")]
    public async Task Invalid_input_creates_no_request(string variable, string value, string message)
    {
        await using var run = await StartAsync(("APPROVAL_FILES", "deploy.sh"), (variable, value));

        (await run.ExitAsync()).ShouldBe(2, run.Output);
        run.Output.ShouldContain(message);
        (await service.PendingAsync(title)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Text_files_are_sent_whole_and_other_files_by_their_digest()
    {
        // The long file exceeds the size limit of one argument, and leaves no room for the next one.
        var longText = string.Concat(Enumerable.Repeat("INSERT INTO sizes VALUES ('groß');\n", 5000));
        (string Name, byte[] Content, string? Omitted)[] files =
        [
            ("-drop \"old\", orders.sql", Encoding.UTF8.GetBytes(Sql), null),
            ("empty.txt", [], null),
            ("emoji.txt", Encoding.UTF8.GetBytes("日本 🚀"), null),
            ("plan.bin", [0x50, 0x4b, 0, 0x41], "not UTF-8 text"),
            ("latin1.sql", Encoding.Latin1.GetBytes("Größe"), "not UTF-8 text"),
            ("surrogate.txt", [0xed, 0xa0, 0x80], "not UTF-8 text"),
            ("long.sql", Encoding.UTF8.GetBytes(longText), null),
            ("second long.sql", Encoding.UTF8.GetBytes(longText), "too large"),
        ];
        foreach (var file in files)
            await File.WriteAllBytesAsync(workspace.PathOf(file.Name), file.Content);
        await using var run = await StartAsync(("APPROVAL_FILES", string.Concat(files.Select(file => file.Name + "\r\n"))));

        var approval = await service.DecideAsync((await run.AskedAsync())[0]);

        var entries = approval.GetProperty("context").GetProperty("files").EnumerateArray().ToList();
        entries.Select(entry => entry.GetProperty("name").GetString()).ShouldBe(files.Select(file => file.Name));
        foreach (var (file, entry) in files.Zip(entries))
        {
            entry.GetProperty("sha256").GetString().ShouldBe(Convert.ToHexStringLower(SHA256.HashData(file.Content)));
            entry.GetProperty("size").GetInt32().ShouldBe(file.Content.Length);
            entry.TryGetProperty("content", out var content).ShouldBe(file.Omitted is null, file.Name);
            if (file.Omitted is null)
                content.GetString().ShouldBe(Encoding.UTF8.GetString(file.Content));
            else
                entry.GetProperty("omitted").GetString()!.ShouldContain(file.Omitted);
        }

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain("Approvers see only the name, size and SHA-256 of plan.bin.");
    }

    [Theory]
    [InlineData("APPROVAL_FILES", "my plan.json", "echo >> 'my plan.json'")]
    [InlineData("APPROVAL_FILES", "my plan.json", "rm 'my plan.json'")]
    [InlineData("APPROVAL_CONTEXT", "@my plan.json", "echo {} > 'my plan.json'")]
    public async Task Step_fails_if_a_file_changed_during_the_wait(string variable, string value, string change)
    {
        await File.WriteAllTextAsync(workspace.PathOf("my plan.json"), """{"replicas": 3}""");
        await using var run = await StartAsync((variable, value));
        var id = (await run.AskedAsync())[0];

        await workspace.RunAsync(service, change);
        await service.DecideAsync(id);

        (await run.ExitAsync()).ShouldBe(14, run.Output);
        run.Output.ShouldContain("'my plan.json'");
        (await service.GetAsync(id)).GetProperty("collectedAt").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    public async Task Restarted_step_fails_if_a_file_has_changed()
    {
        var files = ("APPROVAL_FILES", "deploy.sh");
        var id = (await RequestAsync(files)).GetProperty("id").GetString()!;
        await service.DecideAsync(id);
        await workspace.RunAsync(service, "echo more >> deploy.sh");

        await using var run = await StartAsync(files);

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        (await service.GetAsync(id)).GetProperty("collectedAt").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Theory]
    [InlineData("""  "autoApprove": {"path": "/ref", "op": "eq", "value": "refs/heads/main"}  """)]
    [InlineData("""  "autoReject": [{"when": {"path": "/ref", "op": "ne", "value": "main"}, "reason": "Only main."}]  """)]
    [InlineData("""  "enforceForm": true, "form": [{"name": "commit", "type": "number", "required": false}]  """)]
    public async Task Default_facts_do_not_change_what_a_policy_decides(string rule)
    {
        var policy = await PutPolicyAsync($$"""{"approvers": ["group:ops"], {{rule}}}""");

        var approval = await RequestAsync(("APPROVAL_POLICY", policy));

        approval.GetProperty("status").GetString().ShouldBe("pending");
        var facts = $$"""{"commit": "{{CiPlatforms.Commit}}", "ref": "refs/heads/main", "repository": "acme/shop"}""";
        ShouldHaveContext(approval, $$"""{"ci": {{facts}}}""");
    }

    [Fact]
    public async Task Default_facts_do_not_skip_a_stage()
    {
        var policy = await PutPolicyAsync("""
            {"stages": [
              {"name": "ops", "rules": [{"from": ["group:ops"], "min": 1}]},
              {"name": "security", "when": {"path": "/ref", "op": "eq", "value": "main"}, "rules": [{"from": ["group:security"], "min": 1}]}
            ]}
            """);

        var approval = await RequestAsync(("APPROVAL_POLICY", policy), ("APPROVERS", ""));

        approval.GetProperty("stages").GetArrayLength().ShouldBe(2);
    }

    [Fact]
    public async Task Policy_reads_a_fact_that_the_context_gives()
    {
        var policy = await PutPolicyAsync("""{"approvers": ["group:ops"], "autoApprove": {"path": "/ref", "op": "eq", "value": "test"}}""");

        await using var run = await StartAsync(("APPROVAL_POLICY", policy), ("APPROVAL_CONTEXT", """{"ref": "test"}"""));

        (await run.ExitAsync()).ShouldBe(0, run.Output);
    }

    private static void ShouldHaveContext(JsonElement approval, string expected)
    {
        var context = approval.GetProperty("context");
        JsonElement.DeepEquals(context, JsonElement.Parse(expected)).ShouldBeTrue(context.GetRawText());
    }

    private async Task<string> PutPolicyAsync(string policy)
    {
        var name = $"facts-{Guid.NewGuid():N}";
        await service.PutPolicyAsync(name, JsonElement.Parse(policy));
        return name;
    }

    private async Task<JsonElement> RequestAsync(params (string Name, string Value)[] environment)
    {
        await using var run = await StartAsync(environment);
        return await service.GetAsync((await run.AskedAsync())[0]);
    }

    private Task<Sample> StartAsync(params (string Name, string Value)[] environment) => CiStep.GitHubActionInAsync(
        workspace.Folder, service,
        [("inputs.url", service.Url), ("inputs.token", LiveService.ApiKey), ("inputs.title", title), ("inputs.key", title)],
        [.. CiPlatforms.GitHub, .. environment]);
}
