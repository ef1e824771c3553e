using Approvals.Application.Commands;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>Shows what erasing a person would do. It changes nothing.</summary>
public sealed class ErasurePreview(IPersonalDataStore store, PersonSearch search, LegalHold hold)
{
    /// <summary>How long somebody waits for a summary. In a large database, it then covers only the oldest requests.</summary>
    private static readonly TimeSpan SummaryTime = TimeSpan.FromSeconds(5);

    /// <summary>The result that a portion of the erasure would have.</summary>
    public Task<PersonErasure> DryRunAsync(Principal person, Guid? after, CancellationToken cancellationToken) =>
        DryRunAsync(person, after, approvalId: null, cancellationToken);

    /// <param name="approvalId">The administration request that permits the erasure, which therefore skips it.</param>
    internal async Task<PersonErasure> DryRunAsync(Principal person, Guid? after, Guid? approvalId, CancellationToken cancellationToken)
    {
        var tally = new ErasureTally(hold);
        var names = await search.NamesOfAsync(person, cancellationToken);
        var next = await search.EachAsync(
            names, after, PersonSearch.Portion,
            match =>
            {
                if (match.Approval.Id != approvalId)
                    tally.Add(match);
                return Task.FromResult(!tally.IsFull);
            },
            cancellationToken);
        return tally.ToErasure(next, next is null ? await PoliciesOfAsync(names, cancellationToken) : []);
    }

    public async Task<PersonSummary> SummarizeAsync(Principal person, CancellationToken cancellationToken)
    {
        var tally = new ErasureTally(hold);
        var summary = new PersonSummary();
        var next = await search.EachAsync(
            await search.NamesOfAsync(person, cancellationToken), null, SummaryTime,
            async match =>
            {
                var received = new HashSet<Guid>();
                foreach (var name in match.Names)
                    received.UnionWith(await store.FindDeliveriesAsync(name, match.Approval.Id, cancellationToken));
                summary = summary.With(match, tally.Add(match), received.Count);
                return true;
            },
            cancellationToken);
        return summary with { IsComplete = next is null };
    }

    internal async Task<List<RemainingData>> PoliciesOfAsync(IReadOnlyList<Principal> names, CancellationToken cancellationToken)
    {
        var policies = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var name in names)
            policies.UnionWith(await store.FindPoliciesAsync(name, cancellationToken));
        return [.. policies.Select(RemainingData.Policy)];
    }
}
