using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Gateway;

/// <summary>
/// Takes an approval from its creation to its decision without storing it: every entry has a time limit in the past, so the database rejects it. This
/// warms up the code when a node starts.
/// </summary>
public sealed class DryRun(IJournal journal, TimeProvider time)
{
    /// <summary>Creates the approval and votes to approve it.</summary>
    /// <param name="voter">A person whom the request names as an approver.</param>
    /// <returns>The state that would follow.</returns>
    /// <exception cref="JournalUnavailableException">The database did not answer.</exception>
    /// <exception cref="InvalidOperationException">The database accepted an entry.</exception>
    public async Task<Approval> RunAsync(ApprovalRequest request, Caller voter, CancellationToken cancellationToken)
    {
        var (id, now) = (Guid.CreateVersion7(), time.GetUtcNow());
        var requester = new Caller(request.Requester, [], Roles.Requester);
        var created = Decider.Decide(id, null, new ApprovalCommand.Create(requester, request, MinimumPolicy.None), now);
        await RefuseAsync(JournalEntryFactory.Create(id, null, [created], null), cancellationToken);
        var decided = Decider.Decide(id, created.After, new ApprovalCommand.CastVote(voter, Verdict.Approve), now);
        await RefuseAsync(JournalEntryFactory.Create(id, created.After, [decided], null), cancellationToken);
        return decided.After!;
    }

    private async Task RefuseAsync(JournalEntry entry, CancellationToken cancellationToken)
    {
        var result = await journal.AppendAsync(entry with { NotAfter = DateTimeOffset.UnixEpoch }, cancellationToken);
        if (result.Accepted)
            throw new InvalidOperationException("The journal accepted an entry with a commit deadline before 1970.");
    }
}
