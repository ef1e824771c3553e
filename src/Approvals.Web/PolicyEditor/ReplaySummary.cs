using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Web.PolicyEditor;

/// <summary>
/// The result of replaying a draft over a sample of a policy's requests. Each kind has its own limit, because a day's automatic approvals
/// can outnumber a year's decisions by people.
/// </summary>
/// <param name="Automatic">The number of compared automatic approvals.</param>
/// <param name="OtherDecisions">The number of other decided requests that were compared.</param>
/// <param name="Pending">The number of compared pending requests.</param>
/// <param name="Differences">The most dangerous first.</param>
/// <param name="IsComplete">False if the policy has more requests than a page can wait for.</param>
public sealed record ReplaySummary(
    int Automatic, int OtherDecisions, int Pending, IReadOnlyList<ReplayDifference> Differences, bool IsComplete)
{
    public int Examined => Automatic + OtherDecisions + Pending;

    public static async Task<ReplaySummary> RunAsync(
        PolicyReplay replay, NamedPolicy draft, Caller caller, CancellationToken cancellationToken)
    {
        var differences = new List<ReplayDifference>();
        var isComplete = true;
        // A request that is decided in the meantime is missed rather than counted twice.
        var otherDecisions = await SampleAsync(ReplayPosition.Start with { IsAutomatic = false }, maxBatches: 8);
        var automatic = await SampleAsync(ReplayPosition.Start with { IsAutomatic = true }, maxBatches: 4);
        var pending = await SampleAsync(new ReplayPosition(IsInPending: true, null), maxBatches: 4);
        return new ReplaySummary(automatic, otherDecisions, pending, [.. differences.OrderBy(difference => difference.Change)], isComplete);

        async Task<int> SampleAsync(ReplayPosition position, int maxBatches)
        {
            var examined = 0;
            for (var batches = 0; batches < maxBatches; batches++)
            {
                var batch = await replay.NextAsync(draft.Name, draft.Document, caller, since: null, position, cancellationToken);
                examined += batch.Examined;
                differences.AddRange(batch.Differences);
                // A position without a page key starts the next list.
                if (batch.Next?.After is null)
                    return examined;
                position = batch.Next;
            }

            isComplete = false;
            return examined;
        }
    }
}
