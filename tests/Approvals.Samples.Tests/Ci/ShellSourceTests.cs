using System.Text.Json;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Ci;

/// <summary>In a CI job, <c>approved.sh</c> reports the commits of the checkout.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class ShellSourceTests(LiveService service) : IAsyncLifetime
{
    private const string Commit = "git -c user.name=Bob -c user.email=bob@example.com commit -q --allow-empty -m";

    private readonly ScriptWorkspace workspace = new(service);
    private readonly string group = Guid.NewGuid().ToString("N");

    public Task InitializeAsync() => workspace.RunAsync($"""
        git init -q -b main
        git remote add origin https://ci:secret@example.com/acme/shop.git
        {Commit} Old
        {Commit} 'Say "new" \ {new string('ä', 400)}'
        """);

    public Task DisposeAsync()
    {
        workspace.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task Late_job_warns_and_keeps_the_newest_request()
    {
        await using var newest = Start();
        var id = (await newest.AskedAsync())[0];
        var source = (await service.GetAsync(id)).GetProperty("source");
        source.GetProperty("repository").GetString().ShouldBe("https://example.com/acme/shop.git");
        source.GetProperty("ref").GetString().ShouldBe("main");
        var subjects = source.GetProperty("commits").EnumerateArray().Select(commit => commit.GetProperty("subject").GetString()!);
        subjects.ShouldBe([$"Say \"new\" \\ {new string('ä', 143)}…", "Old"]);
        newest.Output.ShouldNotContain("Warning");
        await workspace.RunAsync("git checkout -q HEAD~1");

        await using var late = Start();
        await late.AskedAsync();

        late.Output.ShouldContain("Warning: This request goes back");
        (await service.GetAsync(id)).GetProperty("status").GetString().ShouldBe("pending");
    }

    [Theory]
    [InlineData("CI", "")]
    [InlineData("APPROVAL_FACTS", "false")]
    [InlineData("APPROVAL_CONCURRENCY", "")]
    public async Task No_source_is_sent_unless_the_rule_applies(string name, string value)
    {
        await using var job = Start((name, value));
        var approval = await service.GetAsync((await job.AskedAsync())[0]);
        (approval.TryGetProperty("source", out var source) && source.ValueKind != JsonValueKind.Null).ShouldBeFalse();
    }

    private Sample Start(params (string Name, string Value)[] environment) =>
        workspace.Start([("CI", "true"), ("APPROVAL_CONCURRENCY", group), .. environment]);
}
