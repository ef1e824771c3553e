using Approvals.Common.Text;
using Approvals.Facts.Naming;
using Approvals.Facts.Verification;

namespace Approvals.Channels.Templates.Model;

/// <summary>The template variable <c>approval.verified</c>, and the quoting that keeps a requester's text from looking like it.</summary>
internal static class MessageVerification
{
    /// <summary>A Slack section has ten fields, and a claim takes two.</summary>
    private const int GroupSize = 5;

    /// <summary>The length of a value in a message that has no space left. A commit hash still fits.</summary>
    private const int ShortestText = 64;

    public static VerifiedModel? Of(VerifiedFacts? verified, ArtifactLimit limit)
    {
        if (verified is null)
            return null;
        var isLabeled = verified.PlatformName is not null;
        var claims = (limit.Characters == 0 ? verified.KeyClaimsWithin(ShortestText) : verified.KeyClaims)
            .Select(claim => new ClaimLine(HiddenCharacters.MarkLine(claim.Name), HiddenCharacters.MarkLine(claim.Text), isLabeled))
            .ToList();
        return new VerifiedModel(
            verified.Heading, verified.PlatformName, verified.Issuer, claims, [.. claims.Chunk(GroupSize)], verified.Omission);
    }

    /// <summary>In plain text, each line of the verified facts starts with a check mark, which many other symbols resemble.</summary>
    public static bool LooksLikeLine(string name) =>
        name.AsSpan().TrimStart() is [> '~' and var first, ..] && !char.IsLetterOrDigit(first)
        || VerifiedLookalikes.StartsLikeHeading(name);

    /// <summary>A title is a single line, so it can pass only for the heading.</summary>
    public static RequestName Quote(RequestName name) =>
        VerifiedLookalikes.StartsLikeHeading(name.Title) ? name with { Title = $"\"{name.Title}\"" } : name;
}
