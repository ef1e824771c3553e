using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;

namespace Approvals.Channels.GitHub;

/// <summary>Formats a decision for GitHub, which reads Markdown in comments.</summary>
internal static partial class DecisionText
{
    private const int MostNames = 3;

    /// <param name="counts">False for an approval that has expired.</param>
    /// <param name="page">The address of the approval; null without a public address.</param>
    public static string Comment(Approval.Decided approval, bool counts, string? page)
    {
        var (said, link) = (Sentence(approval, counts, name => Code(name, Principal.MaxName)), page is null ? "" : "\n" + page);
        return SummaryOf(approval).Reason?.ToText(NameOf) is { } reason
            ? $"{said}: {Code(reason, DeploymentReview.LongestComment - said.Length - link.Length - 2)}{link}"
            : said + link;
    }

    /// <summary>Without Markdown, for the state of a deployment.</summary>
    public static string Line(Approval.Decided approval, bool counts) => TextLimit.Cut(Sentence(approval, counts, SafeText.Line), DeploymentState.LongestDescription);

    private static string Sentence(Approval.Decided approval, bool counts, Func<string, string> quote)
    {
        if (approval is { Decision.Outcome: Outcome.Approved, Revocation: null } && !counts)
            return $"The approval expired at {approval.ValidUntil:yyyy-MM-dd HH:mm} UTC. Re-run the workflow to request a new one";
        return SummaryOf(approval).Text.ToText(person => quote(NameOf(person)));
    }

    private static DecisionSummary SummaryOf(Approval.Decided approval) =>
        approval.Revocation is { } revocation ? DecisionSummary.Of(revocation) : DecisionSummary.Of(approval, MostNames);

    /// <summary>Without the domain of a mail address, because everybody can read the comments of a public repository.</summary>
    private static string NameOf(Principal person) => person.Name.Split('@') is [{ Length: > 0 } name, ..] ? name : person.Name;

    /// <summary>
    /// Writes a text of people as code, because GitHub reads no markup, mentions or numbers of issues in it. The signs around it are more than any in it.
    /// </summary>
    /// <param name="max">The longest result, at least 20 characters.</param>
    private static string Code(string text, int max)
    {
        var line = SafeText.Line(text);
        var code = Fenced(TextLimit.Cut(line, max - 4));
        return code.Length <= max ? code : Fenced(TextLimit.Cut(line, (max - 4) / 3));
    }

    private static string Fenced(string line)
    {
        var fence = new string('`', Fences().Matches(line).Select(found => found.Length).DefaultIfEmpty(0).Max() + 1);
        return line.StartsWith('`') || line.EndsWith('`') ? $"{fence} {line} {fence}" : fence + line + fence;
    }

    [GeneratedRegex("`+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Fences();
}
