using Approvals.Http.Addresses;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Web.Guide;

/// <summary>
/// The pages of the documentation in their groups. They belong to this version of the service, and need neither a database nor a
/// network. Each page is rendered at its first request.
/// </summary>
public sealed class GuideLibrary : IDisposable
{
    private const string Overview = "README.md";

    private readonly GuideAddresses addresses;
    private readonly Lazy<IReadOnlyList<GuideGroup>> groups;
    private readonly Lazy<Dictionary<string, GuidePage>> pages;
    private readonly Lazy<GuideSearch> search;

    private readonly Dictionary<string, Lazy<GuideExample>> examples = GuideFiles.Examples
        .ToDictionary(GuideAddresses.NameOf, path => new Lazy<GuideExample>(() => ExampleOf(path)), StringComparer.OrdinalIgnoreCase);

    public GuideLibrary(Links links)
    {
        addresses = new GuideAddresses(links);
        groups = new(ReadGroups);
        pages = new(() => Groups.SelectMany(group => group.Pages).ToDictionary(page => page.Name, StringComparer.OrdinalIgnoreCase));
        search = new(() => new GuideSearch(Groups.SelectMany(group => group.Pages)));
    }

    public IReadOnlyList<GuideGroup> Groups => groups.Value;

    public GuidePage? Find(string name) => pages.Value.GetValueOrDefault(name);

    public GuideExample? FindExample(string name) => examples.GetValueOrDefault(name)?.Value;

    /// <summary>The first search builds the index, because most nodes never get one.</summary>
    public GuideResults Search(string query) => search.Value.Find(query);

    public void Dispose()
    {
        if (search.IsValueCreated)
            search.Value.Dispose();
    }

    /// <summary>
    /// The table of README.md that says where to read on is the table of contents here too, so that there is one order and one short title for each document.
    /// What it does not name comes last.
    /// </summary>
    private List<GuideGroup> ReadGroups()
    {
        var documents = GuideFiles.Documents.ToDictionary(path => path, path => GuideMarkdown.Parse(GuideFiles.Read(path)), StringComparer.Ordinal);
        var rest = new HashSet<string>(documents.Keys, StringComparer.Ordinal);
        var overview = PageOf(Overview, "Overview");
        var found = new List<GuideGroup>();
        foreach (var row in ContentsOf(documents[Overview]).Skip(1).Cast<TableRow>())
        {
            var group = Capital(GuideMarkdown.TextOf(row[0]));
            var listed = row[1].Descendants<LinkInline>().SelectMany(PagesOf);
            found.Add(new GuideGroup(group, [.. listed.Select(page => page with { IsReference = group == "Reference" })]));
        }

        found[0] = found[0] with { Pages = [overview, .. found[0].Pages] };
        if (rest.Count > 0)
            found.Add(new GuideGroup("More", [.. rest.Order(StringComparer.Ordinal).ToList().Select(path => PageOf(path, HeadingOf(path)))]));
        return found;

        // A link to a folder stands for all documents in it.
        IEnumerable<GuidePage> PagesOf(LinkInline link)
        {
            if (GuideAddresses.Resolve(Overview, link.Url!) is not var (path, _))
                return [];
            return path.EndsWith('/')
                ? rest.Where(other => other.StartsWith(path, StringComparison.Ordinal)).Order(StringComparer.Ordinal).ToList().Select(other => PageOf(other, TitleOfFile(other), HeadingOf(other)))
                : rest.Contains(path) ? [PageOf(path, Capital(GuideMarkdown.TextOf(link)))] : [];
        }

        string HeadingOf(string path) => GuideMarkdown.TextOf(documents[path].Descendants<HeadingBlock>().First());

        GuidePage PageOf(string path, string title, string? summary = null)
        {
            rest.Remove(path);
            var sections = GuideMarkdown.SectionsOf(documents[path]);
            return new GuidePage
            {
                Name = GuideAddresses.NameOf(path),
                Title = title,
                Summary = summary ?? SummaryOf(documents[path], sections),
                Rendered = RenderLater(path),
                Sections = sections,
            };
        }
    }

    /// <summary>Parses the document again, so that the syntax trees of unread pages do not stay in memory.</summary>
    private Lazy<string> RenderLater(string path) =>
        new(() => GuideMarkdown.ToHtml(GuideMarkdown.Parse(GuideFiles.Read(path)), path, addresses));

    private static GuideExample ExampleOf(string path)
    {
        var html = GuideCodeRenderer.HtmlOf("file", GuideFiles.Read(path), Path.GetExtension(path).TrimStart('.'));
        return new GuideExample(GuideAddresses.NameOf(path), path, html);
    }

    private static Table ContentsOf(MarkdownDocument overview) =>
        overview.Descendants<Table>().Last(table => table.Descendants<LinkInline>().Any(link => link.Url == "docs/start/user-guide.md"));

    /// <summary>A title for a file whose heading is a long sentence: <c>0005 Journal tail</c> for <c>0005-journal-tail.md</c>.</summary>
    private static string TitleOfFile(string path)
    {
        var words = Path.GetFileNameWithoutExtension(path).Split('-', 2);
        return words.Length == 2 ? $"{words[0]} {Capital(words[1].Replace('-', ' '))}" : Capital(words[0]);
    }

    /// <summary>The first sentence; the headings of a document that does not begin with one.</summary>
    private static string SummaryOf(MarkdownDocument document, IReadOnlyList<GuideSection> sections)
    {
        if (document.Count < 2 || document[1] is not ParagraphBlock)
            return string.Join(", ", sections.Where(section => section.Level == 2).Select(section => section.Heading));
        var text = GuideMarkdown.TextOf(document[1]);
        return text.IndexOf(". ", StringComparison.Ordinal) is >= 0 and var end ? text[..(end + 1)] : text;
    }

    private static string Capital(string text) => char.ToUpperInvariant(text[0]) + text[1..];
}
