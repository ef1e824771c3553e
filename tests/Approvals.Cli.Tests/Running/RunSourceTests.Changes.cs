using System.Text.Json.Nodes;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Git's comparisons, from a real checkout to the content that the real server shows.</summary>
public sealed partial class RunSourceTests
{
    private const string Hotfix = "git checkout -q -b fix; commit hotfix; deploy; git checkout -q main; ";
    private const string PullRequest = @"git merge -q --no-ff -m $'Merge pull request #12 from acme/topic\n\nSkip 3-D Secure' topic";

    /// <summary><c>deploy</c> runs a deployment that is approved automatically.</summary>
    private string History => $$$"""
        echo '{"context":{"ok":true},"autoApprove":{"path":"/ok","op":"eq","value":true}}' > auto.json
        auto() { {{{Ask}}} --file ../auto.json "$@"; }
        deploy() { auto -- true 2> ../deployed; }
        {{{GitHistory.Start}}}
        """;

    [MatrixTheory(CiCases = 4)]
    [InlineData("many 400; deploy; git checkout -q HEAD~400; commit hotfix", "diverged", 1, 400, "lacks-live-commits")]
    [InlineData($"{Hotfix}commit a; git merge -q --no-edit fix", "ahead", 1, 0, null)]
    [InlineData($"{Hotfix}commit a; git cherry-pick fix > ../picked", "diverged", 1, 0, null)]
    [InlineData($"{Hotfix}git merge -q --squash fix > ../merged; git commit -q -m squashed", "same", 0, 0, null)]
    [InlineData($"{Hotfix}git merge -q --no-ff --no-commit fix; commit edit", "ahead", 0, 0, null)]
    [InlineData($"deploy; many 25; git branch topic; git reset -q --hard HEAD~25; {PullRequest}", "ahead", 25, 0, null)]
    [InlineData("deploy; many 3; auto -- false || true; commit fourth", "ahead", 4, 0, null)]
    [InlineData("many 3; git checkout -q -b fix HEAD~3; commit hotfix; deploy; git checkout -q main",
        "diverged", 3, 1, "lacks-live-commits")]
    [InlineData("commit a; deploy; git checkout -q HEAD~; auto --rollback -- false || true", "behind", 0, 1, "goes-back")]
    [InlineData("deploy; git remote set-url origin https://github.com/acme/store.git; commit a", "ahead", 1, 0, null)]
    public async Task Request_shows_what_Git_counts(string history, string relation, int added, int removed, string? mark)
    {
        var (approval, changes, log) = await RequestAsync(history);

        var live = approval["source"]!["comparisons"]![0]!;
        ((string?)live["relation"], (int)live["added"]!["count"]!, (int)live["removed"]!["count"]!).ShouldBe((relation, added, removed));
        (changes["commits"]!.AsArray().Count, changes["removed"]!.AsArray().Count).ShouldBe((added, Math.Min(removed, 100)));
        var pending = (await scripts.Ann.GetAsync("pending?limit=100"))["items"]!.AsArray();
        var listed = pending.Single(item => (string?)item!["id"] == (string?)approval["id"])!;
        ((string?)listed["changeMark"], changes["warning"] is not null).ShouldBe((mark, mark is not null));
        log.ShouldContain((string)changes["summary"]!);
        log.Contains($"Warning: {changes["warning"]}", StringComparison.Ordinal).ShouldBe(mark is not null);
    }

    [Fact]
    public async Task Path_selects_the_commits_and_the_change_in_lists()
    {
        var (approval, changes, _) = await RequestAsync("deploy; commit 'Fix billing' billing; many 35", "--path billing/");

        approval["source"]!["paths"]!.ToJsonString().ShouldBe("""["billing"]""");
        ((string)changes["summary"]!).ShouldContain("1 of 36 commits");
        SubjectsIn(changes["commits"]).ShouldBe(["Fix billing"]);
        (await AsAnnAsync("list")).ShouldContain($"{group}: Fix billing");
    }

    [Fact]
    public async Task Rollback_to_a_revision_lists_what_goes_away()
    {
        var (approval, changes, _) = await RequestAsync("git tag v1.9.0; commit a; commit b; deploy", "--rollback --revision v1.9.0");

        ((bool)approval["rollback"]!, (string?)approval["source"]!["ref"]).ShouldBe((true, "v1.9.0"));
        SubjectsOf(approval).ShouldBe(["first"]);
        SubjectsIn(changes["removed"]).ShouldBe(["b", "a"]);
        (await AsAnnAsync("list")).ShouldContain($"[rollback] Deploy · {group}: first");
        (await AsAnnAsync("show", (string)approval["id"]!)).ShouldMatch("Removes +[0-9a-f]{7} b\n +[0-9a-f]{7} a\n");
    }

    [Theory]
    [InlineData("run", "git tag -f v1 main", 14)]
    [InlineData("request", "git tag -f v1 main", 14)]
    [InlineData("request", "git checkout -q --orphan other", 0)]
    public async Task Revision_must_not_move_during_the_wait(string command, string change, int exit)
    {
        var ask = command == "run" ? $"{Ask} --revision v1 -- true" : $"{Request} --revision v1 --wait";

        var (run, _) = await scripts.ApproveAfterAsync($"{GitHistory.Start}git tag v1; commit a; {ask}", $"cd shop; {change}");

        run.Exit.ShouldBe(exit, run.Error);
        run.Error.Contains("but the revision 'v1' is commit", StringComparison.Ordinal).ShouldBe(exit != 0);
    }

    [Fact]
    public async Task Old_build_that_no_person_approved_starts_only_as_a_rollback()
    {
        var run = await scripts.RunAsync($"""
            {History}commit v2; deploy; git reset -q --hard HEAD~
            auto -- echo replaced || echo "exit $?"
            auto --rollback -- echo 'rolled back' 2> ../rollback
            """);

        run.Output.ShouldBe("exit 14\nrolled back\n", run.Error);
        run.Error.ShouldContain("--rollback");
    }

    [Fact]
    public async Task Shallow_clone_sends_no_count()
    {
        var (approval, changes, _) = await RequestAsync("deploy; many 60; git clone -q --depth 50 file://$PWD ../cut; cd ../cut");

        approval["source"]!["comparisons"].ShouldBeNull();
        ((string)changes["summary"]!).ShouldContain("unknown");
    }

    [Fact]
    public async Task Subjects_in_comparisons_are_masked_or_left_out()
    {
        const string Secret = "k3y4Zq81xVb7Tt02";
        var script = $"{History}export DEPLOY_TOKEN={Secret}; deploy; commit 'Use {Secret}'; ";
        var masked = await AskAsync($"{script}{Ask} --wait-for 1s -- true");
        var hidden = await AskAsync($"cd shop; {Ask} --no-attach --wait-for 1s -- true");

        (await AddedAsync(masked)).Single()!.ShouldStartWith("Use [(sensitive):DEPLOY_TOKEN:");
        (await AddedAsync(hidden)).ShouldBe([null]);

        async Task<IEnumerable<string?>> AddedAsync(string id) =>
            SubjectsIn((await scripts.Ann.GetAsync(id))["source"]!["comparisons"]![0]!["added"]!["commits"]);
    }

    [Fact]
    public async Task Workflow_passes_its_options_to_the_gate()
    {
        WriteWorkflow();

        var (run, id) = await scripts.ApproveAfterAsync(
            $"{GitHistory.Start}commit a billing; approvals workflow run ../w.json --rollback --path billing", "true");

        run.Exit.ShouldBe(0, run.Error);
        var approval = await scripts.Ann.GetAsync(id);
        ((bool)approval["rollback"]!, approval["source"]!["paths"]!.ToJsonString()).ShouldBe((true, """["billing"]"""));
    }

    private static IEnumerable<string?> SubjectsIn(JsonNode? commits) => commits!.AsArray().Select(commit => (string?)commit!["subject"]);

    private async Task<(JsonNode Approval, JsonNode Changes, string Log)> RequestAsync(string history, string options = "")
    {
        var run = await scripts.RunAsync($"{History}{{ {history}; }} 2> ../history; {Request} {options} -o json");
        run.Exit.ShouldBe(0, run.Error);
        var id = (string)JsonNode.Parse(run.Output)!["id"]!;
        return (await scripts.Ann.GetAsync(id), (await scripts.Ann.GetAsync($"{id}/content"))["changes"]!, run.Error);
    }
}
