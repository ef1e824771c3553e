using System.Net;
using System.Text;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;

namespace Approvals.Facts.Verification;

/// <summary>
/// Finds the heading of the verified facts in a requester's own text. No request can produce the frame around the real facts, but an
/// approver who has never seen that frame would not miss it.
/// </summary>
public static class VerifiedLookalikes
{
    public const string Warning = "The requester's text looks like verified claims. The server has not verified that text";

    private static readonly string[] Headings =
        [LettersOf("Verified by GitHub"), LettersOf("Verified by GitLab"), LettersOf("Verified by Kube")];

    /// <summary>True if the text starts with the words of the heading. An identifier such as <c>verifiedBy</c> does not.</summary>
    public static bool StartsLikeHeading(string text) =>
        !text.All(char.IsAsciiLetter) && LettersOf(text).StartsWith(LettersOf("Verified by"), StringComparison.Ordinal);

    /// <summary>Artifacts are not searched, because they are shown as code under a label.</summary>
    internal static bool AreIn(ApprovalRequest request, IEnumerable<BriefItem> highlights, IEnumerable<Fact> values)
    {
        var texts = highlights.Select(item => item.Label + (item.Value as BriefValue.Plain)?.Text)
            .Concat(values.Select(fact => fact.Name + fact.Value.AsString()))
            .Prepend(WebUtility.HtmlDecode(TextOf(request)));
        var letters = LettersOf(string.Join('\n', texts));
        return Headings.Any(heading => letters.Contains(heading, StringComparison.Ordinal))
            || LettersOf(request.Initiator?.Name ?? "").EndsWith(LettersOf("verified"), StringComparison.Ordinal);
    }

    /// <summary>The requester's text outside the context.</summary>
    internal static string TextOf(ApprovalRequest request) =>
        string.Join('\n', request.Title, request.Description, request.WorkflowId, request.Initiator?.Name)
        + string.Concat(request.Tags.Select(tag => $"\n{tag.Key}: {tag.Value}"));

    /// <summary>Removes Markdown, spaces and hidden characters, and merges the letters that look alike.</summary>
    private static string LettersOf(string text)
    {
        var letters = new StringBuilder(text.Length);
        var looks = new Dictionary<Rune, string>();
        // Each letter is converted separately, because normalizing a long run of accents takes quadratic time.
        foreach (var rune in text.EnumerateRunes().Where(rune => Rune.IsLetter(rune) || rune.Value == '1'))
        {
            if (!looks.TryGetValue(rune, out var look))
                looks[rune] = look = LookOf(rune);
            letters.Append(look);
        }

        return letters.ToString();
    }

    /// <summary>A capital I looks like a small l.</summary>
    private static string LookOf(Rune rune) =>
        string.Concat(Confusables.Skeleton(Rune.ToLowerInvariant(rune).ToString()).Where(char.IsAsciiLetter)).Replace('l', 'i');
}
