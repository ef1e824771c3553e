using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Web.PolicyEditor;

/// <summary>The result of replaying a draft over a policy's most recent requests.</summary>
/// <param name="Differences">The most dangerous first.</param>
/// <param name="IsComplete">False if the policy has more requests than a page can wait for.</param>
public sealed record ReplaySummary(int Examined, IReadOnlyList<ReplayDifference> Differences, bool IsComplete)
{
    private const int MaxBatches = 8;

    public static async Task<ReplaySummary> RunAsync(PolicyReplay replay, NamedPolicy draft, Caller caller, CancellationToken cancellationToken)
    {
        var (examined, differences) = (0, new List<ReplayDifference>());
        var position = ReplayPosition.Start;
        for (var batches = 0; position is not null && batches < MaxBatches; batches++)
        {
            var batch = await replay.NextAsync(draft.Name, draft.Document, caller, since: null, position, cancellationToken);
            (examined, position) = (examined + batch.Examined, batch.Next);
            differences.AddRange(batch.Differences);
        }

        return new ReplaySummary(examined, [.. differences.OrderBy(difference => difference.Change)], position is null);
    }
}
