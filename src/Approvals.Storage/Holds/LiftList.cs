using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Storage.Holds;

/// <summary>Chooses the released requests that fit into a preview. It only counts most others, because they can be large.</summary>
internal sealed class LiftList(int limit)
{
    private readonly List<Approval> candidates = [];
    private readonly Dictionary<(bool IsAutomatic, bool IsPending), int> counts = [];

    /// <summary>The requests that may be listed, in the order in which they were added.</summary>
    public IReadOnlyList<Approval> Candidates => candidates;

    /// <summary>The number of released requests that are not among the candidates.</summary>
    public int Omitted { get; private set; }

    public void Add(Approval request)
    {
        // A request in a group may turn out to be superseded, so it cannot be counted yet.
        if (GroupKey.MayApplyTo(request))
        {
            candidates.Add(request);
            return;
        }

        var kind = (LiftRules.IsAutomatic(request), request is Approval.Pending);
        counts[kind] = counts.GetValueOrDefault(kind) + 1;
        if (counts[kind] <= limit)
            candidates.Add(request);
        else
            Omitted++;
    }

    /// <summary>
    /// Puts people's decisions first. Up to a quarter of the list is reserved for the requests that the lift approves automatically,
    /// because these certainly wait, whereas most earlier approvals are finished.
    /// </summary>
    /// <param name="released">The candidates that are not superseded.</param>
    public IReadOnlyList<Approval> Choose(IReadOnlyList<Approval> released)
    {
        var automatic = released.Where(LiftRules.IsAutomatic).ToList();
        var reserved = Math.Min(automatic.Count(request => request is Approval.Pending), limit / 4);
        var byPeople = released.Where(request => !LiftRules.IsAutomatic(request)).Take(limit - reserved);
        return [.. byPeople.Concat(automatic).Take(limit)];
    }
}
