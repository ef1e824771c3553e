using System.Text.RegularExpressions;

namespace Approvals.Host.Tests.Deploy;

/// <summary>A page of the documentation: its headings, tables and blocks of code.</summary>
internal sealed partial class MarkdownPage(string file)
{
    private readonly string text = Repository.Read(file);

    /// <summary>What a link to a heading has behind its #, as GitHub makes it.</summary>
    public IReadOnlySet<string> Anchors => Heading().Matches(text)
        .Select(heading => NotInAnchors().Replace(heading.Groups["title"].Value.Trim().ToLowerInvariant(), "").Replace(' ', '-')).ToHashSet(StringComparer.Ordinal);

    /// <summary>The cells of the rows of all tables whose first row has this first cell.</summary>
    public IEnumerable<string[]> Rows(string firstCell)
    {
        var isWanted = false;
        foreach (var line in text.Split('\n'))
        {
            var cells = line.StartsWith('|') ? line.Trim('|').Split(" |").Select(cell => cell.Trim()).ToArray() : [];
            if (cells.Length == 0)
                isWanted = false;
            else if (cells[0] == firstCell)
                isWanted = true;
            else if (isWanted && !cells[0].StartsWith("--", StringComparison.Ordinal))
                yield return cells;
        }
    }

    /// <param name="chapter">A heading of the second level, for the blocks below it alone.</param>
    public IEnumerable<string> Blocks(string language, string? chapter = null) =>
        Block().Matches(chapter is null ? text : text.Split("\n## ").Single(part => part.StartsWith(chapter + "\n", StringComparison.Ordinal))).Where(block => block.Groups["language"].Value == language).Select(block => block.Groups["code"].Value);

    /// <summary>The first text in backticks; null when there is none.</summary>
    public static string? Code(string cell) => CodeSpan().Match(cell) is { Success: true } match ? match.Groups["code"].Value : null;

    [GeneratedRegex("^#+ (?<title>.+)$", RegexOptions.ExplicitCapture | RegexOptions.Multiline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex NotInAnchors();

    [GeneratedRegex(@"^```(?<language>\w*)\n(?<code>.*?)^```", RegexOptions.ExplicitCapture | RegexOptions.Multiline | RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Block();

    [GeneratedRegex("`(?<code>[^`]+)`", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CodeSpan();
}
