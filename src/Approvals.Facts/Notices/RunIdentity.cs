using Approvals.Common.Json;
using Approvals.Domain.Requests;
using Approvals.Facts.Readers;
using Approvals.Facts.Verification;

namespace Approvals.Facts.Notices;

/// <summary>Compares the code that two requests come from.</summary>
public static class RunIdentity
{
    private const int ShortCommit = ValueText.VerifiedCommitLength;
    private const int LongestValue = 80;

    private static readonly string[] ComparedClaims = ["Commit", "Ref", "Environment"];

    /// <summary>Such as <c>commit 4f2a9c1 instead of 8ac41f0</c>; null if the verified commit, ref and environment are equal.</summary>
    /// <param name="showsEarlier">False to leave out the values of <paramref name="earlier"/>.</param>
    public static string? DescribeChange(ApprovalRequest request, ApprovalRequest earlier, bool showsEarlier = true)
    {
        var changes = ComparedClaims
            .Select(name => (Name: name.ToLowerInvariant(), Now: ClaimOf(request, name), Before: ClaimOf(earlier, name)))
            .Where(claim => claim.Now != claim.Before)
            .Select(claim => Describe(claim.Name, claim.Now, claim.Before))
            .ToList();
        return changes.Count == 0 ? null : string.Join(", ", changes);

        string Describe(string name, string? now, string? before)
        {
            var length = name == "commit" && Cut(now, ShortCommit) != Cut(before, ShortCommit) ? ShortCommit : LongestValue;
            var present = now is null ? $"no {name}" : $"{name} {Cut(now, length)}";
            return showsEarlier ? $"{present} instead of {Cut(before, length) ?? "none"}" : present;
        }
    }

    public static bool HasCommand(ApprovalRequest request) => request.Context.Parse().Member("command").HasValue();

    public static bool RunsSql(ApprovalRequest request) =>
        CommandFilesReader.IsSql(request.Context.Parse().Member(CommandFilesReader.Member));

    /// <summary>True if the same command reads the same SQL, even if the checkout or the CI run differs.</summary>
    internal static bool HasSameSql(ApprovalRequest request, ApprovalRequest other)
    {
        return RunsSql(request) && ActionOf(request).SequenceEqual(ActionOf(other), StringComparer.Ordinal);

        static IEnumerable<string> ActionOf(ApprovalRequest request) => request.Context.Parse().Members()
            .Where(member => member.Name is not ("checkout" or "ci"))
            .Select(member => member.ToString());
    }

    /// <summary>The verified commit, or else the one that the context names; null if there is none.</summary>
    internal static string? CommitOf(ApprovalRequest request)
    {
        var context = request.Context.Parse();
        var named = context.Member("sha").AsString()
            ?? context.Member("commit").AsString()
            ?? context.Member("checkout").Member("commit").AsString();
        return ClaimOf(request, "Commit") ?? named ?? context.Member("ci").Member("commit").AsString();
    }

    private static string? ClaimOf(ApprovalRequest request, string name) =>
        VerifiedFacts.Of(request.Workload)?.KeyFacts.FirstOrDefault(fact => fact.Name == name)?.Value.AsString();

    private static string? Cut(string? text, int length) => text is null ? null : NoticeText.Line(text, length, ellipsis: "");
}
