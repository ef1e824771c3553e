using System.Net;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Addresses;
using Approvals.Web.Guide;

namespace Approvals.Host.Tests.Guide;

/// <summary>A reader of the hosted manual needs no checkout: linked guides and files are hosted, and code can be copied.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed partial class GuideContentTests(SharedBrowserTestHost shared)
{
    private static readonly GuideLibrary Library = new(new Links(null, () => []));

    /// <summary>A link to a file that is not hosted becomes a span. <see cref="GuideTests"/> follows the other links.</summary>
    [Fact]
    public void Only_pages_for_contributors_link_to_files_that_are_not_hosted()
    {
        var pages = Library.Groups.Where(group => group.Title != "Contribute").SelectMany(group => group.Pages);

        var faults = pages.SelectMany(page => UnhostedFile().Matches(page.Html).Select(file => $"{page.Name}: {file.Groups["path"]}"));

        faults.ShouldBeEmpty("Add each file as a GuideFile in Approvals.Web.csproj, or remove the link.");
        UnhostedFile().IsMatch(Library.Find("architecture")!.Html).ShouldBeTrue();
    }

    [Theory]
    [InlineData("clients-python")]
    [InlineData("clients-typescript")]
    public void Client_guide_is_in_the_contents_and_its_printed_paths_are_links(string name)
    {
        var page = Library.Groups.Single(group => group.Title == "Gate something").Pages.Single(page => page.Name == name);

        page.Html.ShouldContain("<a href=\"/docs/guide/client-libraries\"><code>/docs/guide/client-libraries</code></a>");
    }

    [Theory]
    [InlineData("common-policies", "samples/policies/refunds.json", "samples-policies-refunds.json")]
    [InlineData("samples-python", "samples/python/refund.py", "samples-python-refund.py")]
    [InlineData("samples-gitlab", "samples/gitlab/.gitlab-ci.yml", "samples-gitlab-.gitlab-ci.yml")]
    [InlineData("admin-guide", "deploy/nginx.conf", "deploy-nginx.conf")]
    [InlineData("readme", "LICENSE", "license")]
    public async Task Linked_file_can_be_read_and_downloaded_without_signing_in(string from, string path, string name)
    {
        using var visitor = shared.Site.Visitor();
        Library.Find(from)!.Html.ShouldContain($"href=\"/docs/guide/{name}\"");

        var page = await visitor.GetAsync($"/docs/guide/{name}");
        var download = await visitor.GetAsync($"/docs/guide/{name}?download");

        CodeOf(page.Text).ShouldBe([Repository.Read(path)]);
        page.Text.ShouldContain($"href=\"/docs/guide/{name}?download\"");
        download.Text.ShouldBe(Repository.Read(path));
        download.Header("Content-Disposition").ShouldNotBeNull().ShouldStartWith($"attachment; filename={Path.GetFileName(path)};");
    }

    [Fact]
    public void Comments_are_neither_shown_nor_searched()
    {
        Repository.Read("clients/python/README.md").ShouldContain("<!-- example: ");
        foreach (var page in Library.Groups.SelectMany(group => group.Pages))
            page.Html.ShouldNotContain("<!--", customMessage: page.Name);

        // This page explains the comments.
        var others = Library.Groups.SelectMany(group => group.Pages).Where(page => page.Name != "manual");
        others.SelectMany(page => page.Sections).Where(section => section.Text.Contains("<!--", StringComparison.Ordinal)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("any-command", "<span class=\"keyword\">--policy</span>")]
    [InlineData("policies", "<span class=\"keyword\">&quot;requesters&quot;</span>")]
    [InlineData("policies", "<span class=\"literal\">&quot;service:ci&quot;</span>")]
    [InlineData("ci", "<span class=\"keyword\">runs-on</span>")]
    [InlineData("clients-python", "<span class=\"keyword\">import</span>")]
    [InlineData("clients-typescript", "<span class=\"keyword\">const</span>")]
    [InlineData("client", "<span class=\"keyword\">var</span>")]
    public void Code_is_highlighted(string page, string span) => Library.Find(page)!.Html.ShouldContain(span, Case.Sensitive);

    [Theory]
    [InlineData("docs/integrate/ci.md", "ci", "yaml")]
    [InlineData("docs/integrate/http.md", "http", "bash")]
    [InlineData("docs/rules/common-policies.md", "common-policies", "json")]
    [InlineData("docs/integrate/client.md", "client", "csharp")]
    [InlineData("clients/python/README.md", "clients-python", "python")]
    [InlineData("clients/typescript/README.md", "clients-typescript", "ts")]
    public void Copy_button_copies_the_code_as_it_is_written(string file, string page, string language)
    {
        var written = new MarkdownPage(file).Blocks(language).Select(code => code.TrimEnd('\n')).ToList();

        written.ShouldNotBeEmpty();
        written.ShouldBeSubsetOf(CodeOf(Library.Find(page)!.Html));
    }

    /// <summary>The text of each block that has a copy button.</summary>
    private static List<string> CodeOf(string html) =>
        [.. CopyableCode().Matches(html).Select(block => WebUtility.HtmlDecode(Span().Replace(block.Groups["code"].Value, "")))];

    [GeneratedRegex("<span title=\"(?<path>[^\"]+)\">", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex UnhostedFile();

    [GeneratedRegex(
        "<code id=\"(?<id>[^\"]+)\">(?<code>([^<]|</?span)*)</code></pre><button [^>]*data-copy=\"\\k<id>\"",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex CopyableCode();

    [GeneratedRegex("</?span[^>]*>", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Span();
}
