using System.Net;
using System.Text.RegularExpressions;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>The fields that a browser sends for a form that the user did not change.</summary>
public static partial class FormFields
{
    /// <param name="page">The HTML of the page. The first form with this action is read.</param>
    /// <param name="action">The address that the form is sent to.</param>
    public static List<(string Name, string Value)> Of(string page, string action)
    {
        var form = FormOf(page, action);
        return
        [
            .. Input().Matches(form).Select(input => input.Value)
                .Where(input => !Regex.IsMatch(input, "type=\"(checkbox|radio)\"", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60)) || Regex.IsMatch(input, "\\schecked(\\s|=|>)", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60)))
                .Where(input => Attribute(input, "name") is not null)
                .Select(input => (Attribute(input, "name")!, Attribute(input, "value") ?? (input.Contains("type=\"checkbox\"", StringComparison.Ordinal) ? "on" : ""))),
        ];
    }

    /// <summary>Like <see cref="Of"/>, and also the values of text areas and selects.</summary>
    public static List<(string Name, string Value)> AllOf(string page, string action) =>
    [
        .. Of(page, action),
        .. Control().Matches(FormOf(page, action)).Select(control => (
            Attribute(control.Groups["tag"].Value, "name")!,
            control.Groups["kind"].Value == "textarea"
                ? WebUtility.HtmlDecode(control.Groups["content"].Value)
                : Attribute(control.Groups["content"].Value.Split("<option")[1..].OrderByDescending(option => option.Contains(" selected", StringComparison.Ordinal)).First(), "value") ?? "")),
    ];

    /// <summary>Replaces the values of the changed fields. Adds a field if its name does not exist yet.</summary>
    public static (string Name, string Value)[] With(this IEnumerable<(string Name, string Value)> fields, params (string Name, string Value)[] changed) =>
        [.. fields.Where(field => !changed.Any(other => other.Name == field.Name)), .. changed];

    private static string FormOf(string page, string action)
    {
        // A list's search form can have the same action as the form that adds to the list.
        var start = page.IndexOf($"method=\"post\" action=\"{action}\"", StringComparison.Ordinal);
        if (start < 0)
            start = page.IndexOf($"action=\"{action}\"", StringComparison.Ordinal);
        start.ShouldBeGreaterThan(0, $"The page has no form for {action}: {PageUse.VisibleText(page)}");
        return page[start..page.IndexOf("</form>", start, StringComparison.Ordinal)];
    }

    private static string? Attribute(string tag, string name)
    {
        var match = Regex.Match(tag, $"\\s{name}=\"(?<value>[^\"]*)\"", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60));
        return match.Success ? WebUtility.HtmlDecode(match.Groups["value"].Value) : null;
    }

    [GeneratedRegex("<input\\b[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Input();

    [GeneratedRegex("<(?<kind>textarea|select)\\b(?<tag>[^>]*)>(?<content>.*?)</\\k<kind>>", RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Control();
}
