using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Architecture.Tests;

/// <summary>Checks the links in the documentation, because the files and types that they name can be renamed or moved.</summary>
public sealed partial class DocumentationTests
{
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).UsePipeTables().Build();

    public static TheoryData<string> Pages => [.. Source.Pages.Select(Source.Relative)];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Link_leads_to_a_file_that_exists_and_contains_the_linked_name(string page)
    {
        var file = Path.Combine(Source.Root, page);
        foreach (Match link in Link().Matches(File.ReadAllText(file)))
        {
            var target = Path.Combine(Path.GetDirectoryName(file)!, Uri.UnescapeDataString(link.Groups["target"].Value));
            (File.Exists(target) || Directory.Exists(target)).ShouldBeTrue($"{page} links to {link.Groups["target"].Value}, which is not there");
            // `VotingEndpoints.Approve` is a member of VotingEndpoints.
            if (link.Groups["name"] is { Success: true, Value: var name } && target.EndsWith(".cs", StringComparison.Ordinal))
                name.Split('.').ShouldAllBe(word => File.ReadAllText(target).Contains(word, StringComparison.Ordinal), $"{page} looks for {name} in {link.Groups["target"].Value}");
        }
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Anchor_of_a_link_is_a_heading_of_the_linked_page(string page)
    {
        var file = Path.Combine(Source.Root, page);
        var broken =
            from link in Parse(file).Descendants<LinkInline>()
            let parts = Uri.UnescapeDataString(link.Url!).Split('#', 2)
            where parts.Length == 2 && !parts[0].Contains(':', StringComparison.Ordinal)
            let target = parts[0].Length == 0 ? file : Path.Combine(Path.GetDirectoryName(file)!, parts[0])
            // The test above reports missing files.
            where target.EndsWith(".md", StringComparison.Ordinal) && File.Exists(target)
            where !Parse(target).Descendants<HeadingBlock>().Any(heading => heading.GetAttributes().Id == parts[1])
            select link.Url;
        broken.ToList().ShouldBeEmpty($"{page} links to headings that do not exist");
    }

    [Fact]
    public void First_change_opens_a_request_that_the_demo_has()
    {
        var title = File.ReadAllText(Path.Combine(Source.Root, "docs/contribute/first-change.md")).Split("Open **")[1].Split("**")[0];
        File.ReadAllText(Path.Combine(Source.Root, "src/Approvals.Host/Demo/demo.json")).ShouldContain($"\"title\": \"{title}\"");
    }

    private static MarkdownDocument Parse(string file) => Markdown.Parse(File.ReadAllText(file), Pipeline);

    /// <summary>A relative link. Its text can be the name of a type in backticks.</summary>
    [GeneratedRegex(@"\[(`(?<name>[\w.]+)`|[^\]]*)\]\((?<target>(?!\w+:)[^)#\s]+)(#[^)]*)?\)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Link();
}
