using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Approvals.Common.Text;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Facts.Notices;
using Approvals.Facts.Verification;

namespace Approvals.Facts.Offers;

/// <summary>The warnings of a request in one line, for lists and digests.</summary>
public static class RequestWarnings
{
    private const int SmallestCached = 4 * 1024;
    private const int MostCached = 2_000;
    private const int LongestWarning = 100;

    /// <summary>A list would otherwise parse up to 50 large contexts on every refresh. The key is a hash of all inputs.</summary>
    private static readonly ConcurrentDictionary<string, string?> Cache = new(StringComparer.Ordinal);

    /// <returns>Null if the request has no warnings.</returns>
    public static string? Of(ApprovalRequest request, CancellationToken cancellationToken) =>
        WithUncheckedRules(request, OfContext(request, cancellationToken));

    /// <param name="request">The request.</param>
    /// <param name="facts">The facts of the request, if the caller has already read them.</param>
    /// <returns>Null if the request has no warnings.</returns>
    public static string? Of(ApprovalRequest request, RequestFacts facts) => WithUncheckedRules(request, Of(facts));

    private static string? WithUncheckedRules(ApprovalRequest request, string? warning)
    {
        var count = UncheckedRule.Of(request).Count();
        if (count == 0)
            return warning;
        var rules = $"{Quantity.Of(count, "rejection rule")} not checked";
        return warning is null ? rules : $"{warning} · {rules}";
    }

    private static string? OfContext(ApprovalRequest request, CancellationToken cancellationToken)
    {
        if (request.Context.Text.Length < SmallestCached)
            return Of(RequestFacts.Of(request, cancellationToken));
        var inputs = string.Join('\n', request.Highlights ?? []) + request.Context.Text + request.Workload
            + VerifiedLookalikes.TextOf(request) + string.Concat(ExecutionFacts.WarningsOf(request));
        if (Cache.Count >= MostCached)
            Cache.Clear();
        return Cache.GetOrAdd(
            Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(inputs))),
            static (_, input) => Of(RequestFacts.Of(input.request, input.cancellationToken)),
            (request, cancellationToken));
    }

    /// <summary>Returns the first warning without its details, and the number of the others.</summary>
    /// <returns>Null if the request has no warnings.</returns>
    private static string? Of(RequestFacts facts)
    {
        var ofArtifacts = facts.AllArtifacts
            .SelectMany(fact => fact.Artifact.Warnings.Select(warning => $"{fact.Artifact.Format}: {Headline(warning)}"));
        var warnings = facts.Warnings.Select(Headline).Concat(ofArtifacts).ToList();
        if (warnings is not [var first, ..])
            return null;
        if (first.Length > LongestWarning)
            first = first[..(char.IsLowSurrogate(first[LongestWarning]) ? LongestWarning - 1 : LongestWarning)] + "…";
        return warnings.Count == 1 ? first : $"{first} and {Quantity.Of(warnings.Count - 1, "more warning")}";
    }

    /// <summary>The first sentence, without the list that follows a colon.</summary>
    private static string Headline(string warning) => warning.Split(": ")[0].Split(". ")[0];
}
