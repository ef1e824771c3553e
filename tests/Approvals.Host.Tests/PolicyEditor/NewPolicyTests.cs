using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Templates, samples and requesters in the editor for a new policy. No test saves its draft.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class NewPolicyTests(SharedBrowserTestHost shared)
{
    private const string Editor = "/new-policy";

    [Fact]
    public async Task Every_sample_policy_passes_through_the_form_unchanged()
    {
        using var root = await OperatorAsync();
        var files = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "../../../../../samples/policies"), "*.json");
        files.ShouldNotBeEmpty();
        var blank = await root.GetAsync(Editor);

        foreach (var file in files)
        {
            var sample = await File.ReadAllTextAsync(file);
            var before = await root.SubmitAsync(blank, Editor, ("view", "json"), ("json", sample), ("action", "json"));
            var form = await root.SubmitAsync(before, Editor, ("action", "form"));
            var after = await root.SubmitAsync(form, Editor, ("action", "json"));

            ValueOf(form, "view").ShouldBe("form", file);
            form.Text.ShouldNotContain("value=\"unchanged\"", customMessage: file);
            ValueOf(after, "json").ShouldBe(ValueOf(before, "json"), file);
        }
    }

    [Theory]
    [InlineData("deploy", "listed", "service:ci")]
    [InlineData("data-fix", "listed", "")]
    [InlineData("expense", "everyone", "")]
    public async Task Template_is_valid_binds_no_person_and_rejects_at_the_deadline(string template, string audience, string listed)
    {
        using var root = await OperatorAsync();

        var form = await root.GetAsync($"{Editor}?from={template}");
        var review = await root.SubmitAsync(
            form, Editor, ("name", "unsaved"), ("requesters", "service:unsaved"), ("approvers-0", "group:leads"), ("action", "review"));

        (ValueOf(form, "audience"), ValueOf(form, "requesters"), ValueOf(form, "timeoutAction")).ShouldBe((audience, listed, "reject"));
        review.Status.ShouldBe(200, review.VisibleText());
    }

    [Theory]
    [InlineData("deploy", "4", "hours", "[3600000]")]
    [InlineData("deploy", "30", "minutes", "[]")]
    [InlineData("expense", "14", "days", "[604800000,259200000]")]
    [InlineData("expense", "5", "days", "[259200000]")]
    public async Task Template_keeps_the_reminders_that_fit_before_the_deadline(string template, string time, string unit, string reminders)
    {
        using var root = await OperatorAsync();
        (string, string)[] typed = [("name", "unsaved"), ("approvers-0", "group:leads"), ("timeout", time), ("unit", unit)];

        var review = await root.SubmitAsync(await root.GetAsync($"{Editor}?from={template}"), Editor, [.. typed, ("action", "review")]);
        var json = await root.SubmitAsync(review, Editor, ("action", "json"));

        review.Status.ShouldBe(200, review.VisibleText());
        JsonNode.Parse(ValueOf(json, "json"))!["remindBeforeMs"]!.ToJsonString().ShouldBe(reminders);
    }

    [Theory]
    [InlineData("listed", "", 422)]
    [InlineData("unlisted", "group:dev", 422)]
    [InlineData("listed", "group:dev", 200)]
    [InlineData("everyone", "", 200)]
    public async Task Listed_requesters_must_agree_with_who_can_request(string audience, string requesters, int status)
    {
        using var root = await OperatorAsync();
        (string, string)[] typed = [("name", "unsaved"), ("audience", audience), ("requesters", requesters), ("action", "review")];

        var review = await root.SubmitAsync(await root.GetAsync(Editor), Editor, [.. typed, ("approvers-0", "group:leads")]);
        var json = await root.SubmitAsync(review, Editor, ("action", "json"));

        review.Status.ShouldBe(status, review.VisibleText());
        ValueOf(json, "json").Contains("\"everyone\": true", StringComparison.Ordinal).ShouldBe(audience == "everyone");
    }

    [Fact]
    public async Task New_policy_asks_who_approves_and_offers_two_kinds_of_requesters()
    {
        using var root = await OperatorAsync();
        var form = await root.GetAsync(Editor + "?from=deploy");
        var json = await root.SubmitAsync(form, Editor, ("name", "unsaved"), ("requesters", ""), ("action", "json"));
        (string, string)[] typed = [("name", "unsaved"), ("audience", "everyone")];

        foreach (var page in new[] { form, await root.SubmitAsync(json, Editor, ("action", "form")) })
        {
            page.Text.ShouldNotContain("value=\"unlisted\"");
            var refused = await root.SubmitAsync(page, Editor, [.. typed, ("action", "save")]);
            refused.Status.ShouldBe(422);
            refused.VisibleText().ShouldContain("Approvers: Add the people or groups who approve.");
            (await root.SubmitAsync(refused, Editor, ("source-0", "anyone"), ("action", "review"))).Status.ShouldBe(200);
        }

        (await root.SubmitAsync(json, Editor, ("action", "review"))).VisibleText().ShouldContain("A rule names no approvers");
    }

    private static string ValueOf(BrowserResponse page, string name) =>
        FormFields.AllOf(page.Text, Editor).Single(field => field.Name == name).Value;

    private Task<BrowserClient> OperatorAsync() => shared.Site.SignedInAsync("root-edit@company.com", "operator");
}
