using System.Text.RegularExpressions;

namespace Approvals.Cluster.Tests.Restoring;

/// <summary>Reads the procedures of the operator's manual.</summary>
internal static partial class Manual
{
    /// <summary>The code blocks under a heading, in order, up to the next heading. Blocks of output are left out.</summary>
    public static List<string> BlocksOf(string page, string heading) =>
    [
        .. Block().Matches(SectionOf(page, heading))
            .Where(block => block.Groups["language"].Value != "text")
            .Select(block => block.Groups["text"].Value),
    ];

    /// <summary>The code blocks of a procedure, whose first step must stop the nodes.</summary>
    public static List<string> StepsOf(string page, string heading)
    {
        SectionOf(page, heading).ShouldMatch(@"(?m)^1\. Stop (all nodes|the server)\.");
        return BlocksOf(page, heading);
    }

    private static string SectionOf(string page, string heading)
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Approvals.sln")))
            folder = Path.GetDirectoryName(folder) ?? throw new InvalidOperationException("The repository was not found.");
        var sections = File.ReadAllText(Path.Combine(folder, "docs", "operate", page)).Split("\n##");
        return sections.Single(section => section.TrimStart('#', ' ').StartsWith(heading + "\n", StringComparison.Ordinal));
    }

    [GeneratedRegex(
        "```(?<language>[a-z]+)\n(?<text>.*?) *```", RegexOptions.Singleline | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Block();
}
