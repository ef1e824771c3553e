using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The facts, context and files that <c>approved.sh</c> sends.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class ShellFactsTests(LiveService service) : IDisposable
{
    private const string Sql = "-- Größe \"new\" C:\\tmp\r\n\tDROP TABLE orders;\f\u001b\n\n";

    private readonly ScriptWorkspace workspace = new(service);

    public void Dispose() => workspace.Dispose();

    [Theory]
    [InlineData("GitHub", "refs/heads/main", "https://github.com/acme/shop/actions/runs/1001")]
    [InlineData("GitLab", "main", "https://gitlab.com/acme/shop/-/pipelines/574")]
    [InlineData("Azure", "refs/heads/main", "https://dev.azure.com/acme/project/_build/results?buildId=7")]
    public async Task Facts_come_from_the_variables_of_the_CI_system(string platform, string gitRef, string link)
    {
        var approval = await RequestAsync(platform switch
        {
            "GitHub" => CiPlatforms.GitHub,
            "GitLab" => CiPlatforms.GitLab,
            _ => CiPlatforms.Azure,
        });

        ShouldHaveContext(approval, $$"""{"commit": "{{CiPlatforms.Commit}}", "ref": "{{gitRef}}", "repository": "acme/shop"}""");
        approval.GetProperty("link").GetString().ShouldBe(link);
    }

    [Fact]
    public async Task Jenkins_step_sends_the_facts_of_its_checkout()
    {
        await using var step = await CiStep.JenkinsAsync(service, workspace.Folder, workspace.Title, environment: CiPlatforms.Jenkins);

        var approval = await service.GetAsync((await step.AskedAsync())[0]);

        ShouldHaveContext(approval, $$"""{"commit": "{{CiPlatforms.Commit}}", "ref": "main", "repository": "acme/shop"}""");
        approval.GetProperty("link").GetString().ShouldBe("https://ci.example.com/job/shop/7/");
    }

    [Theory]
    [InlineData("https://robot:secret@git.example.com:8443/acme/shop.git", "acme/shop")]
    [InlineData("https://robot:se@cret@git.example.com/acme/shop?token=secret", "acme/shop")]
    [InlineData("git@git.example.com:acme/shop.git", "acme/shop")]
    [InlineData("ssh://git@git.example.com/acme/team/shop.git/", "acme/team/shop")]
    [InlineData("https://robot:1234/secret@git.example.com/acme/shop", null)]
    [InlineData("/home/ann/shop", null)]
    public async Task Facts_come_from_git_without_the_credentials_of_the_remote(string remote, string? repository)
    {
        var commit = await workspace.RunAsync($"""
            git init -q -b release
            git remote add origin '{remote}'
            git -c user.name=Test -c user.email=test@example.com commit -q --allow-empty -m First
            git rev-parse HEAD
            """);

        var approval = await RequestAsync();

        var expected = new JsonObject { ["commit"] = commit, ["ref"] = "release" };
        if (repository is not null)
            expected["repository"] = repository;
        ShouldHaveContext(approval, expected.ToJsonString());
    }

    [Theory]
    [InlineData("APPROVAL_FACTS", "false")]
    [InlineData("GITHUB_ACTIONS", "")]
    [InlineData("GITHUB_SERVER_URL", "https://[")]
    public async Task Request_has_no_facts_if_they_are_off_unknown_or_invalid(string variable, string value)
    {
        var approval = await RequestAsync([.. CiPlatforms.GitHub, (variable, value)]);

        ShouldHaveContext(approval, "{}");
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

        var approval = await RequestAsync([.. CiPlatforms.GitHub, ("APPROVAL_CONTEXT", $"\r\n{{{members}}}\n")]);

        ShouldHaveContext(approval, $$"""{"commit": "{{CiPlatforms.Commit}}", "repository": "acme/shop", {{members}}}""");
    }

    [Theory]
    [InlineData("APPROVAL_CONTEXT", "[1]", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", "build=4711", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", """{"digest": }""", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", """{"a": 1,}""", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", "{\"a\": \"two\nlines\"}", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", """{"a": 1}, "allowSelfApproval": true, "tags": {"b": "c"}""", "must be a JSON object")]
    [InlineData("APPROVAL_CONTEXT", """{"a": 1, "a": 2}""", "duplicate field")]
    [InlineData("APPROVAL_CONTEXT", """{"files": 3}""", "member named \"files\"")]
    [InlineData("APPROVAL_CONTEXT", "@missing.json", "missing.json is not a readable file")]
    [InlineData("APPROVAL_FILES", "deploy.sh\nno such.sql", "no such.sql is not a readable file")]
    [InlineData("APPROVAL_FILES", ".", ". is not a readable file")]
    [InlineData("APPROVAL_FACTS", "maybe", "APPROVAL_FACTS must be true or false")]
    public async Task Invalid_input_creates_no_request(string variable, string value, string message)
    {
        await using var run = workspace.Start(("APPROVAL_FILES", "deploy.sh"), (variable, value));

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain(message);
        (await service.PendingAsync(workspace.Title)).ShouldBeEmpty();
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
        await using var run = workspace.Start(("APPROVAL_FILES", string.Concat(files.Select(file => file.Name + "\r\n"))));

        var approval = await service.DecideAsync((await run.AskedAsync())[0]);

        var entries = approval.GetProperty("context").GetProperty("files").EnumerateArray().ToList();
        entries.Select(entry => entry.GetProperty("name").GetString()).ShouldBe(files.Select(file => file.Name));
        foreach (var (file, entry) in files.Zip(entries))
        {
            entry.GetProperty("sha256").GetString().ShouldBe(ScriptWorkspace.Sha256(file.Content));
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
    public async Task Command_does_not_run_if_a_file_changed_during_the_wait(string variable, string value, string change)
    {
        await File.WriteAllTextAsync(workspace.PathOf("my plan.json"), """{"replicas": 3}""");
        await using var run = workspace.Start((variable, value));
        var id = (await run.AskedAsync())[0];

        await workspace.RunAsync(change);
        await service.DecideAsync(id);

        (await run.ExitAsync()).ShouldBe(14, run.Output);
        run.Output.ShouldContain("my plan.json has changed");
        run.Output.ShouldNotContain(ScriptWorkspace.Ran);
    }

    [Fact]
    public async Task Command_does_not_run_if_a_file_changed_between_two_calls()
    {
        (string, string)[] variables = [.. CiPlatforms.GitHub, ("APPROVAL_FILES", "deploy.sh")];
        await service.DecideAsync(await PollAsync(13, variables));
        await workspace.RunAsync("echo more >> deploy.sh");

        await using var run = StartPoll(variables);

        (await run.ExitAsync()).ShouldBe(14, run.Output);
        run.Output.ShouldNotContain(ScriptWorkspace.Ran);
    }

    [Theory]
    [InlineData("APPROVAL_FACTS", "false")]
    [InlineData("GITHUB_RUN_ID", "1002")]
    [InlineData("GITHUB_ACTIONS", "")]
    public async Task Key_finds_its_request_when_the_facts_differ(string variable, string value)
    {
        (string, string)[] other = [.. CiPlatforms.GitHub, (variable, value)];
        foreach (var (first, second) in new[] { (other, CiPlatforms.GitHub), (CiPlatforms.GitHub, other) })
        {
            var key = ("APPROVAL_KEY", $"{Guid.NewGuid()}");
            var id = await PollAsync(13, [.. first, key]);

            (await PollAsync(13, [.. second, key])).ShouldBe(id);
            await service.DecideAsync(id);
            (await PollAsync(0, [.. second, key])).ShouldBe(id);
        }
    }

    [Fact]
    public async Task Approval_of_one_commit_does_not_run_the_command_on_another()
    {
        (string, string)[] later = [.. CiPlatforms.GitHub, ("GITHUB_SHA", "1234abcd")];
        var id = await PollAsync(13, CiPlatforms.GitHub);
        (await PollAsync(13, later)).ShouldBe(id);
        await service.DecideAsync(id);

        await using var run = StartPoll(later);

        (await run.ExitAsync()).ShouldBe(14, run.Output);
        run.Output.ShouldContain($"The request is for commit {CiPlatforms.Commit}, not 1234abcd.");
        (await PollAsync(0, [.. later, ("APPROVAL_FACTS", "false")])).ShouldBe(id);
    }

    [Fact]
    public async Task Command_does_not_run_if_the_checkout_moves_during_the_wait()
    {
        const string Commit = "git -c user.name=Test -c user.email=test@example.com commit -q --allow-empty -m Change";
        var approved = await workspace.RunAsync($"git init -q && {Commit} && git rev-parse HEAD");
        await using var run = workspace.Start([]);
        var id = (await run.AskedAsync())[0];

        var current = await workspace.RunAsync($"{Commit} && git rev-parse HEAD");
        await service.DecideAsync(id);

        (await run.ExitAsync()).ShouldBe(14, run.Output);
        run.Output.ShouldContain($"The request is for commit {approved}, not {current}.");
        run.Output.ShouldNotContain(ScriptWorkspace.Ran);
    }

    [Theory]
    [InlineData("""  "autoApprove": {"path": "/ref", "op": "eq", "value": "refs/heads/main"}  """)]
    [InlineData("""  "autoReject": [{"when": {"path": "/ref", "op": "ne", "value": "main"}, "reason": "Only main."}]  """)]
    [InlineData("""  "enforceForm": true, "form": [{"name": "commit", "type": "number", "required": false}]  """)]
    public async Task Default_facts_do_not_change_what_a_policy_decides(string rule)
    {
        var policy = await PutPolicyAsync($$"""{"approvers": ["group:ops"], {{rule}}}""");

        var approval = await RequestAsync([.. CiPlatforms.GitHub, ("APPROVAL_POLICY", policy)]);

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

        var approval = await RequestAsync([.. CiPlatforms.GitHub, ("APPROVAL_POLICY", policy), ("APPROVERS", "")]);

        approval.GetProperty("stages").GetArrayLength().ShouldBe(2);
    }

    [Fact]
    public async Task Policy_reads_a_fact_that_the_context_gives()
    {
        var policy = await PutPolicyAsync("""{"approvers": ["group:ops"], "autoApprove": {"path": "/ref", "op": "eq", "value": "test"}}""");

        await PollAsync(0, [.. CiPlatforms.GitHub, ("APPROVAL_POLICY", policy), ("APPROVAL_CONTEXT", """{"ref": "test"}""")]);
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

    private async Task<JsonElement> RequestAsync(params (string Name, string Value)[] environment) =>
        await service.GetAsync(await PollAsync(13, environment));

    private Sample StartPoll((string Name, string Value)[] environment) =>
        workspace.Start([("APPROVAL_KEY", workspace.Title.Replace(' ', '-')), ("APPROVAL_LOOK", "once"), .. environment]);

    /// <returns>The ID of the request.</returns>
    private async Task<string> PollAsync(int exitCode, (string Name, string Value)[] environment)
    {
        await using var run = StartPoll(environment);
        (await run.ExitAsync()).ShouldBe(exitCode, run.Output);
        return (await run.AskedAsync())[0];
    }
}
