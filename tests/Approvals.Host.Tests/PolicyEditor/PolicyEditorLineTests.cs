using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Which stages, form fields and options the editor opens.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed partial class PolicyEditorLineTests(SharedBrowserTestHost shared)
{
    private const string Policy = "'description':'Refunds','form':[{'name':'amount','type':'number'},{'name':'why'}],'stages':["
        + "{'rules':[{'from':['group:a']}]},{'when':{'path':'/amount','op':'gt','value':5},'rules':[{'from':['group:b']}]}]";

    [Theory]
    [InlineData("review", "")]
    [InlineData("insert-stage:1", "stage-box-1")]
    [InlineData("down-stage:0", "stage-box-1")]
    [InlineData("remove-condition:1", "stage-box-1")]
    [InlineData("insert-field:2", "field-box-2")]
    [InlineData("up-field:1", "field-box-0")]
    [InlineData("remove-field:1", "")]
    public async Task Only_the_part_that_a_button_changed_is_open(string action, string open)
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "line-edit", Policy);

        await editor.ClickAsync(action);

        OpenParts(editor).ShouldBe(open);
    }

    [Theory]
    [InlineData("min-1", "two", "stage-box-1")]
    [InlineData("approvers-0", "", "stage-box-0")]
    [InlineData("source-0", "manager", "stage-box-0")]
    [InlineData("field-type-1", "money", "field-box-1")]
    [InlineData("field-name-1", "amount", "field-box-1")]
    [InlineData("validFor", "soon", "more-options")]
    [InlineData("timeZone", "Mars", "more-options")]
    public async Task Only_the_part_with_an_error_is_open(string field, string value, string open)
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "line-error", Policy);

        await editor.ClickAsync("review", (field, value));

        editor.Page.Status.ShouldBe(422);
        OpenParts(editor).ShouldBe(open, editor.Text);
    }

    private static string OpenParts(EditorSession editor) =>
        string.Join(' ', OpenPart().Matches(editor.Page.Text).Select(part => part.Groups["id"].Value));

    [GeneratedRegex(
        """<details open>\s*<summary id="(?<id>[^"]+)"|<details id="(?<id>more-options)"[^>]* open""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex OpenPart();
}
