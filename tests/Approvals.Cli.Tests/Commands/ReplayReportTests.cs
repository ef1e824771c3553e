using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class ReplayReportTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-replay-");

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [InlineData(0, "has no requests in this period")]
    [InlineData(3, "the draft differs, but no effect was found")]
    public async Task Draft_that_affects_no_request_is_still_reported_as_changed(int examined, string summary)
    {
        var page = $$"""{"examined":{{examined}},"items":[],"changedFields":["audiences","stages"],"notSimulated":["audiences"]}""";

        var text = await ReplayAsync(page);

        text.ShouldContain(summary);
        text.ShouldContain("The draft changes: audiences, stages.");
        text.ShouldContain("Not fully simulated: audiences.");
        JsonNode.Parse(await ReplayAsync(page, "-o", "json"))!["changedFields"]!.ToJsonString().ShouldBe("""["audiences","stages"]""");
    }

    [Fact]
    public async Task Draft_is_called_unchanged_if_the_server_says_so() =>
        (await ReplayAsync("""{"examined":3,"items":[],"changedFields":[],"notSimulated":[]}"""))
            .ShouldContain("The draft is the same as the policy in force.");

    [Theory]
    [InlineData("requesters")]
    [InlineData("everyone")]
    public async Task Change_of_requesters_gets_no_total(string field)
    {
        var text = await ReplayAsync($$"""{"examined":14,"items":[],"changedFields":["{{field}}"],"notSimulated":["{{field}}"]}""");

        text.ShouldContain("the draft changes who can request");
        text.ShouldNotContain("14");
    }

    [Fact]
    public async Task Approvals_on_timeout_come_before_harmless_changes()
    {
        string[] changes = ["rejects-on-timeout", "changes-terms", "approves-on-timeout"];
        var items = changes.Select(change => $$"""{"id":"{{FakeService.Id}}","title":"Deploy","change":"{{change}}"}""");

        var text = await ReplayAsync(
            $$"""{"examined":3,"items":[{{string.Join(',', items)}}],"changedFields":["timeoutAction"],"notSimulated":[]}""");

        text.ShouldStartWith("Warning: these timed out and were rejected");
        text.ShouldContain("3 of 3 requests would be treated differently");
    }

    [Fact]
    public async Task Request_has_the_name_that_the_server_sends()
    {
        var item = $$"""{"id":"{{FakeService.Id}}","title":"./deploy.sh","displayName":"./deploy.sh · cart: Fix","change":"reroutes"}""";

        var text = await ReplayAsync($$"""{"examined":1,"items":[{{item}}],"changedFields":["approvers"],"notSimulated":[]}""");

        text.ShouldContain("./deploy.sh · cart: Fix");
    }

    private async Task<string> ReplayAsync(string page, params string[] options)
    {
        var file = Path.Combine(folder.FullName, "deploy.json");
        await File.WriteAllTextAsync(file, "{}");
        var run = await Run.Async(new FakeService().On("POST /api/policies/deploy/replay", page), ["policy", "replay", file, .. options]);
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }
}
