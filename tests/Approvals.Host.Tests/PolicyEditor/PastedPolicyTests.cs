using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>The JSON view of the policy editor accepts what a JSON policy file can contain.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed partial class PastedPolicyTests(SharedBrowserTestHost shared)
{
    private static readonly string Repository = Path.Combine(AppContext.BaseDirectory, "../../../../..");

    [Fact]
    public async Task Every_policy_file_of_the_manual_and_the_samples_can_be_reviewed()
    {
        using var editor = await OpenAsync("paste-manual");
        var pages = Directory.EnumerateFiles(Path.Combine(Repository, "docs"), "*.md", SearchOption.AllDirectories);
        var policies = pages.SelectMany(page => SavedPolicy().Matches(File.ReadAllText(page))).Select(match => match.Groups["json"].Value)
            .Concat(Directory.EnumerateFiles(Path.Combine(Repository, "samples/policies"), "*.json").Select(File.ReadAllText))
            .ToList();
        policies.ShouldContain(policy => policy.Contains("\"8h\"", StringComparison.Ordinal));

        foreach (var policy in policies)
        {
            await editor.ClickAsync("review", ("json", policy));

            editor.Page.Status.ShouldBe(200, editor.Text);
        }
    }

    [Fact]
    public async Task Durations_comments_and_trailing_commas_are_saved_as_from_a_file()
    {
        using var editor = await OpenAsync("paste-saved");

        await editor.SaveAsync(("json", """
            {
              // Nobody is in a hurry.
              "requesters": ["user:paste-saved@company.com"], "approvers": ["user:ann@company.com"],
              "timeoutMs": "never", "validForMs": "1h 30m",
            }
            """));

        await editor.ShouldHaveStoredAsync("timeoutMs", "null");
        await editor.ShouldHaveStoredAsync("validForMs", "5400000");
    }

    [Theory]
    [InlineData("""{"timeoutMs":"soon"}""", "timeoutMs: 'soon' is not a valid duration.")]
    [InlineData("""{"remindBeforeMs":["30"]}""", "remindBeforeMs[0]: '30' is not a valid duration.")]
    [InlineData("{\n\"approvers\": [}", "The policy isn't valid JSON. Check line 2.")]
    [InlineData("""{"description":"a","description":"b"}""", "The policy contains a duplicate field.")]
    [InlineData("""{"description":"\ud800"}""", "The policy contains invalid Unicode.")]
    [InlineData("[]", "The policy must be a JSON object.")]
    public async Task Invalid_text_is_explained_and_kept(string json, string error)
    {
        using var editor = await OpenAsync("paste-invalid");

        await editor.ClickAsync("review", ("json", json));

        editor.Text.ShouldContain(error);
        editor.ValueOf("json").ShouldBe(json);
    }

    [GeneratedRegex(
        @"<!-- example: save policies/\S+\.json -->\s+```json(?<json>.*?)```", RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SavedPolicy();

    private async Task<EditorSession> OpenAsync(string name)
    {
        var editor = await EditorSession.OpenAsync(shared.Site, name, "'approvers':['user:ann@company.com']");
        await editor.ClickAsync("json");
        return editor;
    }
}
