using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Lookups, fallbacks, alternatives and stage times in the policy editor.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class PolicyEditorRuleTests(SharedBrowserTestHost shared)
{
    [Fact]
    public async Task Lookup_replaces_the_named_approvers_and_requires_a_fallback()
    {
        using var editor = await OpenAsync("rule-lookup", "'approvers':['group:dba']");

        await editor.ClickAsync("review", ("source-0", "manager"));
        editor.Text.ShouldContain("Stage 1, rule 1, fallback: List who approves");
        await editor.ClickAsync("insert-stage:1", ("fallback-0", "cfo"));
        await editor.ClickAsync("review", ("source-1", "group"), ("fallback-1", "group:platform"));
        editor.Text.ShouldContain("Approvers of stage 2: Enter the start of the group's name");
        await editor.ClickAsync("review", ("group-prefix-1", "owners-"), ("group-field-1", "project"), ("fallback-1", ""));
        editor.Text.ShouldContain("Fallback of stage 2: List who approves");
        await editor.SaveAsync(("fallback-1", "group:platform"));

        await editor.ShouldHaveStoredAsync(
            "stages",
            "[{'rules':[{'from':['manager'],'fallback':['user:cfo']}]},"
            + "{'rules':[{'from':['group:owners-{/project}'],'fallback':['group:platform']}]}]");
    }

    [Fact]
    public async Task Lookup_that_the_fields_cannot_express_is_kept()
    {
        using var editor = await OpenAsync("rule-mixed", "'stages':[{'rules':[{'from':['manager','group:hr'],'fallback':['user:a']}]}]");

        await editor.SaveAsync(("fallback-0", "b"));

        await editor.ShouldHaveStoredAsync("stages", "[{'rules':[{'from':['manager','group:hr'],'fallback':['user:b']}]}]");
    }

    [Fact]
    public async Task Fallback_is_offered_for_the_only_approver_of_a_stage()
    {
        const string Finance = "{'rules':[{'from':['group:finance']}]}";
        using var editor = await OpenAsync("rule-fallback", $"'stages':[{Finance},{{'rules':[{{'from':['user:maya']}}]}}]");
        editor.Page.Text.Split("data-fallback")[1..].Select(fold => fold.StartsWith(" open", StringComparison.Ordinal))
            .ShouldBe([false, true]);

        await editor.ClickAsync("try-context", ("try-initiator", "maya"));
        editor.Text.ShouldContain("The request would be refused");
        await editor.ClickAsync("try-context", ("fallback-1", "ceo"));
        editor.Text.ShouldMatch("People would be asked.*then ceo");
    }

    [Fact]
    public async Task Alternatives_and_conditional_rules_can_be_added_and_removed_but_not_left_empty()
    {
        const string Both = "[{'from':['group:ops']},{'from':['group:dba'],'when':{'path':'/sql','op':'exists'}}]";
        using var editor = await OpenAsync("rule-sets", "'approvers':['group:directors']");

        await editor.ClickAsync("add-rule:0-1-0");
        editor.Focused.ShouldContain("id=\"approvers-0-1-0\"");
        await editor.ClickAsync("review");
        editor.Text.ShouldContain("Approvers of stage 1, alternative 2, rule 1: Add people or groups");
        await editor.ClickAsync("add-rule:0-1-1", ("approvers-0-1-0", "group:ops"));
        await editor.ClickAsync("add-condition:0-1-1", ("approvers-0-1-1", "group:dba"));
        await editor.SaveAsync(("when-field-0-1-1", "sql"), ("when-op-0-1-1", "exists"));
        await editor.ShouldHaveStoredAsync("stages", $"[{{'rules':[],'anyOf':[[{{'from':['group:directors']}}],{Both}]}}]");

        await editor.ReloadAsync();
        await editor.ClickAsync("remove-rule:0-0-0");
        await editor.SaveAsync(("share-0", "true"));
        await editor.ShouldHaveStoredAsync("stages", $"[{{'shareVotes':true,'rules':{Both}}}]");
    }

    [Fact]
    public async Task Time_to_decide_is_offered_only_while_it_can_apply()
    {
        using var editor = await OpenAsync(
            "rule-times", "'timeoutMs':7200000,'stages':[{'timeoutMs':14400000,'rules':[{'min':1}]},{'rules':[{'min':1}]}]");
        editor.Text.ShouldContain("Stage 1 has 4 hours. Stage 2 has the time that is left.");
        editor.Page.Text.ShouldNotContain("id=\"timeout\"");

        await editor.SaveAsync(("timeout", "9"), ("timeout-1", "1"), ("unit-1", "days"));
        await editor.ShouldHaveStoredAsync("timeoutMs", "7200000");

        await editor.ReloadAsync();
        await editor.ClickAsync("review", ("timeout-0", ""));
        editor.Text.ShouldContain("Time to decide applies until a stage with its own time opens. Stage 2 has 1 day.");
        editor.Page.Text.ShouldContain("id=\"timeout\"");
        editor.ValueOf("timeout").ShouldBe("2");
    }

    private Task<EditorSession> OpenAsync(string name, string members) => EditorSession.OpenAsync(shared.Site, name, members);
}
