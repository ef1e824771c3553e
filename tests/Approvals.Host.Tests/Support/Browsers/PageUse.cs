using System.Net;
using System.Text.RegularExpressions;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>Reads pages and submits their forms as a browser without JavaScript does.</summary>
public static class PageUse
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>The visible text of a page that must exist.</summary>
    public static async Task<string> TextAsync(this BrowserClient person, string path)
    {
        var page = await person.GetAsync(path);
        page.Status.ShouldBe(200, page.Text);
        return page.VisibleText();
    }

    public static string VisibleText(this BrowserResponse page) => VisibleText(page.Text);

    public static string VisibleText(string html)
    {
        var text = Regex.Replace(html, "<[^>]*>", " ", RegexOptions.None, Limit);
        text = Regex.Replace(WebUtility.HtmlDecode(text), @"\s+", " ", RegexOptions.None, Limit);
        return text.Replace(" ,", ",", StringComparison.Ordinal).Replace(" .", ".", StringComparison.Ordinal);
    }

    /// <summary>The visible text, with the icon of each chip as a word: <c>[group] security</c>.</summary>
    public static string TextWithIcons(this BrowserResponse page) => VisibleText(IconsAsWords(page.Text));

    public static string IconsAsWords(string html) =>
        Regex.Replace(html, """<span class="who-kind" role="img" aria-label="(?<kind>\w+)">""", "[${kind}] ", RegexOptions.None, Limit);

    public static Task<BrowserResponse> SubmitAsync(this BrowserClient person, BrowserResponse page, string action, params (string Name, string Value)[] changed) =>
        person.PostFormAsync(action, FormFields.AllOf(page.Text, action).With(changed), ("Sec-Fetch-Site", "same-origin"));
}
