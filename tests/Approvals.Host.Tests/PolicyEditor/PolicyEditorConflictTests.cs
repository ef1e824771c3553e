using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Changes that reach a policy from elsewhere while it is open in the editor.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class PolicyEditorConflictTests(SharedBrowserTestHost shared)
{
    [Fact]
    public async Task Changes_to_different_settings_and_stages_are_both_kept_and_reviewed_again()
    {
        using var editor = await OpenAsync("merge-both", $"'requireComment':true,'stages':{Stages("a", "b")}");
        await editor.ClickAsync("review", ("description", "Mine"), ("approvers-0", "group:mine"));
        await editor.PutAsync($"'validForMs':60000,'stages':{Stages("a", "theirs")}");

        await editor.ClickAsync("save");

        editor.Page.Status.ShouldBe(409);
        editor.Text.ShouldContain("Your draft has been merged");
        await editor.ShouldHaveStoredAsync("version", "2");
        await editor.ClickAsync("save");
        await editor.ShouldHaveStoredAsync("stages", Stages("mine", "theirs"));
        await editor.ShouldHaveStoredAsync("description", "'Mine'");
        await editor.ShouldHaveStoredAsync("validForMs", "60000");
        await editor.ShouldHaveStoredAsync("requireComment", "null");
    }

    [Fact]
    public async Task Overlap_needs_a_choice_for_the_version_that_is_current()
    {
        using var editor = await OpenAsync("merge-overlap", "'description':'First','approvers':['group:a']");
        var theirs = $"'stages':{Stages("a", "b")},'validForMs':60000";
        await editor.PutAsync($"'description':'Theirs',{theirs}");

        await editor.ClickAsync("review", ("description", "Mine"), ("min-0", "2"));
        editor.Text.ShouldMatch(
            "Keep their change Stage 1: 1 person from a Stage 2: 1 person from b .*"
            + "Keep my change Stage 1: 2 people from a .*Keep their change Theirs");
        await editor.ClickAsync("review", ("keep-stages", "theirs"));
        editor.Page.Status.ShouldBe(409);
        await editor.PutAsync($"'description':'Theirs again',{theirs}");
        await editor.ClickAsync("review", ("keep-description", "mine"));
        editor.Text.ShouldContain("Keep their change Theirs again");
        await editor.SaveAsync(("keep-stages", "theirs"), ("keep-description", "mine"));

        await editor.ShouldHaveStoredAsync("description", "'Mine'");
        await editor.ShouldHaveStoredAsync("stages", Stages("a", "b"));
        await editor.ShouldHaveStoredAsync("validForMs", "60000");
    }

    [Fact]
    public async Task Json_view_merges_too_and_keeps_their_removal_of_the_deadline()
    {
        using var editor = await OpenAsync("merge-json", "'description':'First'");
        await editor.ClickAsync("json");
        await editor.PutAsync("'description':'First','timeoutMs':null");

        await editor.ClickAsync("review", ("json", editor.ValueOf("json")!.Replace("First", "Mine", StringComparison.Ordinal)));

        editor.ValueOf("json")!.ShouldContain("\"timeoutMs\": null");
        editor.ValueOf("json")!.ShouldContain("Mine");
    }

    [Fact]
    public async Task Review_warns_that_saving_detaches_the_policy_from_its_file()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "merge-source", "'description':'First'", "?source=infra/a.yaml");

        await editor.ClickAsync("review", ("description", "Mine"));

        editor.Text.ShouldMatch("Review version 2.*Saving detaches this policy from infra/a.yaml.*Save and detach");
        await editor.ClickAsync("save");
        await editor.ReloadAsync();
        editor.Text.ShouldNotContain("infra/a.yaml");
    }

    private static string Stages(string first, string second) =>
        $"[{{'rules':[{{'from':['group:{first}']}}]}},{{'rules':[{{'from':['group:{second}']}}]}}]";

    private Task<EditorSession> OpenAsync(string name, string members) => EditorSession.OpenAsync(shared.Site, name, members);
}
