using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Environments and automatic approval in the policy editor.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class DeploymentEditorTests(SharedBrowserTestHost shared)
{
    private const string Question = "Where does it deploy?";

    [Fact]
    public async Task Environment_is_under_More_options_until_the_policy_has_one()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "edit-environment", "'approvers':['user:sue']");
        editor.Text.ShouldNotContain(Question);

        await editor.ClickAsync("review", ("promoteFrom", "edit-nowhere"));
        editor.Text.ShouldContain("Promote from: Set environment too");
        await editor.SaveAsync(("environment", "edit-live"), ("services", "shop\r\n web-* \r\n"));
        await editor.ReloadAsync();

        await editor.ShouldHaveStoredAsync("services", "['shop','web-*']");
        editor.Text.ShouldContain(Question);
        editor.Text.ShouldContain("Every person with a role can see which commit of each service is deployed there.");
        editor.Text.ShouldContain("promotes from edit-nowhere, but no policy has that environment");
    }

    [Fact]
    public async Task Trial_names_a_service_assumes_its_promotion_and_becomes_an_example()
    {
        const string Policy = "'approvers':['user:sue'],'environment':'try-live','promoteFrom':'try-staging','services':['shop']";
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-service", Policy);

        await editor.ClickAsync("try-context", ("try-service", "billing"));
        editor.Text.ShouldMatch("would be refused.*does not accept the service billing");
        await editor.ClickAsync("try-context", ("try-service", "shop"));
        editor.Text.ShouldMatch("People would be asked.*shop in try-live.*assumes .* has succeeded in try-staging");
        await editor.ClickAsync("keep-example");
        await editor.ClickAsync("review");

        editor.Page.Status.ShouldBe(200, editor.Text);
        editor.Text.ShouldMatch("Deploys shop\\..*Examples assume that the commit has succeeded in try-staging");
    }

    [Fact]
    public async Task Automatic_approval_is_true_in_the_JSON_view_and_survives_a_merge()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "edit-always", "'timeoutMs':60000");

        await editor.ClickAsync("json", ("autoApprove", "true"));
        editor.ValueOf("json")!.ShouldContain("\"autoApprove\": true");
        await editor.PutAsync("'timeoutMs':120000");
        await editor.ClickAsync("form");
        await editor.ClickAsync("try-context");
        editor.Text.ShouldContain("The policy always approves automatically.");
        await editor.SaveAsync();

        await editor.ShouldHaveStoredAsync("autoApprove", "true");
        await editor.ShouldHaveStoredAsync("timeoutMs", "120000");
    }
}
