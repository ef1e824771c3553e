using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Application.Gateway;

/// <summary>
/// Takes an approval from its creation to its decision without storing it: every entry has a time limit in the past, so the database
/// rejects it. This warms up the code when a node starts.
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
        var created = Create(id, request, now);
        await RefuseAsync(JournalEntryFactory.Create(id, null, [created], null), cancellationToken);
        var decided = Decider.Decide(id, created.After, new ApprovalCommand.CastVote(voter, Verdict.Approve), now);
        await RefuseAsync(JournalEntryFactory.Create(id, created.After, [decided], null), cancellationToken);
        return decided.After!;
    }

    /// <summary>
    /// Creates the approval, and lets every stage time out. It reads the evidence, but assumes that the voter was silent.
    /// </summary>
    /// <param name="request">A request that treats silence as consent.</param>
    /// <returns>The state that would follow.</returns>
    /// <exception cref="JournalUnavailableException">The database did not answer.</exception>
    /// <exception cref="InvalidOperationException">The database accepted an entry.</exception>
    public async Task<Approval> TimeOutAsync(
        ApprovalRequest request, Caller voter, Func<Approval, CancellationToken, Task<SilenceEvidence>> readEvidence,
        CancellationToken cancellationToken)
    {
        var id = Guid.CreateVersion7();
        var state = Create(id, request, time.GetUtcNow()).After!;
        while (state is Approval.Pending { Deadline: { } deadline })
        {
            var stored = await readEvidence(state, cancellationToken);
            var assumed = stored with { People = [voter], AvailableSince = DateTimeOffset.UnixEpoch, MayHaveLostVotes = false };
            var timedOut = Decider.Decide(id, state, new ApprovalCommand.RunDueTimers(), deadline, evidence: assumed);
            await RefuseAsync(JournalEntryFactory.Create(id, state, [timedOut], null), cancellationToken);
            state = timedOut.After!;
        }

        return state;
    }

    private static DecisionResult Create(Guid id, ApprovalRequest request, DateTimeOffset now)
    {
        var requester = new Caller(request.Requester, [], Roles.Requester);
        return Decider.Decide(id, null, new ApprovalCommand.Create(requester, request, MinimumPolicy.None), now);
    }

    private async Task RefuseAsync(JournalEntry entry, CancellationToken cancellationToken)
    {
        var result = await journal.AppendAsync(entry with { NotAfter = DateTimeOffset.UnixEpoch }, cancellationToken);
        if (result.Accepted)
            throw new InvalidOperationException("The journal accepted an entry with a commit deadline before 1970.");
    }
}
