using Approvals.Application.AdminLog;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>
/// Finds and removes what the database has about one person, beside the states and the journals of approvals, which only their entities change.
/// </summary>
/// <remarks>All methods throw <see cref="Journal.JournalUnavailableException"/> when the database does not answer.</remarks>
public interface IPersonalDataStore
{
    /// <summary>
    /// Examines the next few approvals in the order of their ids: state, journal and deliveries. What earlier erasures wrote into the journal does not
    /// count.
    /// </summary>
    /// <param name="after">The <see cref="PersonPage.Last"/> of an earlier result, or <see cref="Guid.Empty"/>.</param>
    Task<PersonPage> FindAsync(Principal person, Guid after, CancellationToken cancellationToken);

    /// <summary>The ids of the deliveries about an approval that were addressed to the person or read by the person.</summary>
    Task<IReadOnlySet<Guid>> FindDeliveriesAsync(Principal person, Guid approvalId, CancellationToken cancellationToken);

    /// <summary>What is kept about the person apart from approvals.</summary>
    Task<PersonProfile> ReadProfileAsync(Principal person, CancellationToken cancellationToken);

    /// <summary>The names of the policies, including deleted ones, in whose history the person appears in a rule or as the author of a change.</summary>
    Task<IReadOnlyList<string>> FindPoliciesAsync(Principal person, CancellationToken cancellationToken);

    /// <summary>True while events of the approval still have to become deliveries.</summary>
    Task<bool> HasOutboxAsync(Guid approvalId, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the person from the lists in which the approval is found, and the deliveries to the person. It can be repeated.
    /// </summary>
    /// <param name="approvalId">An approval whose state does not name the person any more.</param>
    Task RemoveFromListsAsync(Principal person, Guid approvalId, CancellationToken cancellationToken);

    /// <summary>Removes the person from the administration log, and logs the erasure.</summary>
    /// <param name="eraser">It is also applied to <paramref name="erasure"/>.</param>
    /// <param name="approvalId">The administration request that permitted the erasure.</param>
    Task RemoveFromAdminLogAsync(
        AdminPayloadEraser eraser, AdminCall call, AdminChange erasure, Guid? approvalId, CancellationToken cancellationToken);

    /// <summary>Removes what is kept about the person apart from approvals.</summary>
    Task RemoveProfileAsync(Principal person, CancellationToken cancellationToken);
}
