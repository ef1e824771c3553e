using System.Globalization;
using Approvals.Domain;

namespace Approvals.Channels.GitHub;

/// <summary>
/// The runs that wait for an approval. The first run is in the request's context. Each run that joins is recorded under an idempotency key with its ID,
/// which the approval stores in the same commit as the comment that informs the approvers.
/// </summary>
internal static class WaitingRuns
{
    private const string Prefix = "github-run-";

    /// <summary>The key that records that this run has joined.</summary>
    public static IdempotencyKey KeyOf(long run) => new(Prefix + run.ToString(CultureInfo.InvariantCulture), Prefix + run.ToString(CultureInfo.InvariantCulture), "");

    public static IReadOnlyList<long> Of(Approval approval) =>
    [
        .. approval.Keys.Where(key => key.Scope.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(key => (long?)long.Parse(key.Scope.AsSpan(Prefix.Length), CultureInfo.InvariantCulture))
            .Prepend(GitHubDeployment.Of(approval)?.RunId)
            .OfType<long>().Distinct(),
    ];
}
