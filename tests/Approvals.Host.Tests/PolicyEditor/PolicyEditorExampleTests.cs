using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Examples, escalation, command lists and saving in the policy form.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class PolicyEditorExampleTests(SharedBrowserTestHost shared)
{
    private const string Stages = """
        'stages':[{'name':'Support','rules':[{'from':['user:sue']}]},
          {'name':'CFO','mandatory':true,'when':{'path':'/amount','op':'gt','value':100},'rules':[{'from':['user:cfo']}]}]
        """;

    [Fact]
    public async Task Trial_becomes_an_example_that_prevents_a_later_mistake()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "keep-example", Stages);
        await editor.ClickAsync("try-context", ("try-context", """{"amount": 500}"""));
        await editor.ClickAsync("keep-example", ("try-name", "Large <b>"));
        await editor.SaveAsync();
        await editor.ShouldHaveStoredAsync(
            "examples", "[{'name':'Large <b>','context':{'amount':500},'expect':{'status':'pending','stages':['Support','CFO']}}]");

        await editor.ReloadAsync();
        await editor.ClickAsync("try-context", ("when-value-1", "1000"), ("try-context", """{"amount": 500}"""));
        editor.Text.ShouldMatch("CFO Doesn't apply.*The example “Large <b>” expects");
        await editor.ClickAsync("save");
        editor.Page.Status.ShouldBe(422);

        await editor.ClickAsync("accept-example:0");
        await editor.SaveAsync();
        await editor.ShouldHaveStoredAsync(
            "examples", "[{'name':'Large <b>','context':{'amount':500},'expect':{'status':'pending','stages':['Support']}}]");

        await editor.ReloadAsync();
        await editor.ClickAsync("remove-example:0");
        await editor.SaveAsync();
        await editor.ShouldHaveStoredAsync("examples", "null");
    }

    [Fact]
    public async Task Escalation_has_a_field_that_keeps_the_later_levels()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "form-escalate", "'approvers':['user:sue']");
        await editor.ClickAsync("review", ("timeoutAction", "escalate"));
        editor.Text.ShouldContain("Escalate to: Enter a user or group");
        await editor.SaveAsync(("escalateTo", "boss"));
        await editor.ShouldHaveStoredAsync("escalation", "[{'to':['user:boss']}]");
        await editor.ReloadAsync();
        await editor.ClickAsync("review", ("timeoutAction", "reject"));
        editor.Text.ShouldContain("Escalate to: Clear this field");

        await editor.PutAsync("'escalation':[{'afterMs':1000,'to':['user:a']},{'afterMs':2000,'to':['user:b']}]");
        await editor.ReloadAsync();
        await editor.SaveAsync(("escalateTo", "c"));
        await editor.ShouldHaveStoredAsync("escalation", "[{'afterMs':1000,'to':['user:c']},{'afterMs':2000,'to':['user:b']}]");
    }

    [Fact]
    public async Task Save_includes_a_correction_made_after_the_review()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "form-corrected", "'approvers':['user:sue']");
        await editor.ClickAsync("review", ("approvers-0", "smm"));

        await editor.ClickAsync("save", ("approvers-0", "sam"));

        editor.Page.Status.ShouldBe(303);
        await editor.ShouldHaveStoredAsync("approvers", "['user:sam']");
    }

    [Fact]
    public async Task Stage_can_apply_to_every_unlisted_command()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "form-commands", Stages);

        await editor.SaveAsync(
            ("when-field-1", "command"), ("when-op-1", "runsOthers"), ("when-value-1", "git status, ls"), ("when-type-1", ""));

        await editor.ReloadAsync();
        editor.Text.ShouldContain("""not (command runs only ["git status","ls"])""");
        editor.ValueOf("when-value-1").ShouldBe("git status, ls");
    }
}
