using Approvals.Application.Deliveries;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>Exports everything about one person, in portions.</summary>
public sealed class PersonalDataService(IPersonalDataStore store, PersonSearch search, IApprovalReader approvals, IDeliveryLog deliveries)
{
    /// <summary>The most approvals in one answer.</summary>
    private const int MostApprovals = 100;

    /// <param name="after">The <see cref="PersonExport.Next"/> of the portion before; null for the first one.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer, or a state cannot be read.</exception>
    public async Task<PersonExport> ExportAsync(Principal person, Guid? after, CancellationToken cancellationToken)
    {
        var read = new List<PersonApproval>();
        var names = await search.NamesOfAsync(person, cancellationToken);
        var next = await search.EachAsync(
            names, after, PersonSearch.Portion,
            async match =>
            {
                if (match.Part != PersonPart.Pseudonym)
                    read.Add(await ReadAsync(names, match.Approval, cancellationToken));
                return read.Count < MostApprovals;
            },
            cancellationToken);
        return new PersonExport(await store.ReadProfileAsync(person, cancellationToken), read, next);
    }

    private async Task<PersonApproval> ReadAsync(IReadOnlyList<Principal> names, Approval approval, CancellationToken cancellationToken)
    {
        var journal = await approvals.AuditAsync(approval.Id, 0, cancellationToken);
        var received = new HashSet<Guid>();
        foreach (var name in names)
            received.UnionWith(await store.FindDeliveriesAsync(name, approval.Id, cancellationToken));
        return new PersonApproval(
            approval,
            [.. journal.Where(row => row.Payload is { } payload && EventCodec.Read(approval.Id, row.Version, row.At, payload).Actor is { } actor && names.Contains(actor))],
            received.Count == 0 ? [] : [.. (await deliveries.OfApprovalAsync(approval.Id, cancellationToken)).Where(delivery => received.Contains(delivery.Id))]);
    }
}
