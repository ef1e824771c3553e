using System.Net;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Output;

/// <summary>How the CLI prints what a request ships.</summary>
public sealed class SourceOutputTests
{
    private const string Show = $"GET /api/approvals/{FakeService.Id}";
    private const string Hash = "9f8e7d6c5b4a39281706f5e4d3c2b1a098765432";
    private const string Warning = "This request goes back from commit a1b2c3d.";

    [Fact]
    public async Task Show_prints_the_changes_with_short_hashes_and_one_warning()
    {
        var content = $$$"""
            {"warnings":["{{{Warning}}}","A hotfix waits."],"values":[],"artifacts":[],"changes":{"summary":"Adds 2 commits to a1b2c3d.",
            "commits":[{{{CommitOf("Fix")}}},{{{CommitOf("Add")}}}],"removed":[{{{CommitOf("Hotfix")}}}],
            "notes":["A later run failed.","A hotfix waits."],"compareUrl":"https://example.com/compare","warning":"{{{Warning}}}"}}
            """;
        var service = new FakeService().On(Show, ApprovalOf("Fix")).On(Show + "/content", content);

        var run = await Run.Async(service, "show", FakeService.Id);

        run.Output.ShouldMatch(@"^Title +Deploy 4711\nCommit +9f8e7d6 Fix\nConcurrency +shop\n");
        run.Output.ShouldMatch(@"Changes +Adds 2 commits to a1b2c3d\.\n +A later run failed\.\n +https://example.com/compare\n");
        run.Output.ShouldMatch(@"Removes +9f8e7d6 Hotfix\nAdds +9f8e7d6 Fix\n +9f8e7d6 Add\n");
        run.Output.Split(Warning).Length.ShouldBe(2);
        run.Output.Split("A hotfix waits.").Length.ShouldBe(2);
        run.Output.ShouldNotContain(Hash);
    }

    [Fact]
    public async Task List_shows_the_name_on_one_line_without_control_characters()
    {
        var item = ApprovalOf("Fix")[..^1] + ""","displayName":"Deploy 4711 · shop: [red]Fix\u001b[2J\n::error::"}""";
        var page = $$"""{"items":[{{item}}],"nextCursor":null}""";

        var run = await Run.Async(new FakeService().On("GET /api/approvals/pending", page), "list");

        run.Output.ShouldContain("Deploy 4711 · shop: [red]Fix[U+001B][2J[U+000A]::error::");
    }

    [Theory]
    [InlineData("rollback", "[rollback]")]
    [InlineData("goes-back", "[goes back]")]
    [InlineData("lacks-live-commits", "[lacks live commits]")]
    public async Task List_shows_the_mark_and_the_name_that_the_server_sends(string mark, string shown)
    {
        var item = ApprovalOf("Fix the search")[..^1] + $$""","displayName":"Deploy 4711 · shop: Fix billing","changeMark":"{{mark}}"}""";
        var service = new FakeService().On("GET /api/approvals/pending", $$"""{"items":[{{item}}],"nextCursor":null}""");

        (await Run.Async(service, "list")).Output.ShouldContain($"{shown} Deploy 4711 · shop: Fix billing");
    }

    [Fact]
    public async Task List_shows_the_title_if_the_server_sends_no_name()
    {
        var service = new FakeService().On("GET /api/approvals/pending", $$"""{"items":[{{ApprovalOf("Fix")}}],"nextCursor":null}""");

        var run = await Run.Async(service, "list");

        run.Output.ShouldContain("Deploy 4711");
        run.Output.ShouldNotContain("Fix");
    }

    [Fact]
    public async Task Credential_in_a_subject_is_masked()
    {
        var secret = new string('7', 36);
        var approval = ApprovalOf($"Use ghp_{secret}");
        var service = new FakeService()
            .On(Show, approval)
            .On(Show + "/content", """{"warnings":[],"values":[],"artifacts":[]}""");

        var run = await Run.Async(service, "show", FakeService.Id);

        run.Output.ShouldContain(" Use ");
        run.Output.ShouldNotContain(secret);
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, """{"changes":{"warning":"Back\n::error::"}}""", "\nWarning: Back[U+000A]::error::\n")]
    [InlineData(HttpStatusCode.OK, """{"changes":{"summary":"Adds 1 commit.","warning":"Back"}}""", "\nAdds 1 commit.\nWarning: Back\n")]
    [InlineData(HttpStatusCode.OK, """{"changes":{"summary":"Same.","notes":["A run failed."]}}""", "\nSame.\nA run failed.\n")]
    [InlineData(HttpStatusCode.OK, """{"changes":{"warning":"Back","oldBuild":true}}""", null)]
    [InlineData(HttpStatusCode.OK, """{"changes":{"warning":null}}""", null)]
    [InlineData(HttpStatusCode.OK, "not JSON", null)]
    [InlineData(HttpStatusCode.ServiceUnavailable, "{}", null)]
    [InlineData(HttpStatusCode.Forbidden, "{}", null)]
    public async Task Wait_logs_the_warning_and_succeeds_even_if_it_cannot_be_read(HttpStatusCode status, string content, string? line)
    {
        var service = new FakeService()
            .On(Show, ApprovalOf("Fix"))
            .On(Show + "/content", content, status)
            .On(Show + "/decision", FakeService.Approval("approved"));

        var run = await Run.Async(service, "wait", FakeService.Id);

        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Count(call => call.Line == Show + "/content").ShouldBe(1);
        if (line is null)
            run.Error.ShouldNotContain("Warning");
        else
            run.Error.ShouldContain(line);
    }

    private static string CommitOf(string subject) => $$"""{"id":"{{Hash}}","subject":"{{subject}}","at":"2026-01-31T09:00:00.000Z"}""";

    private static string ApprovalOf(string subject)
    {
        var fields = $$""" "collectedAt":null,"concurrency":"shop","source":{"commits":[{{CommitOf(subject)}}]},"deadline":""";
        return FakeService.Approval().Replace("\"deadline\":", fields, StringComparison.Ordinal);
    }
}
