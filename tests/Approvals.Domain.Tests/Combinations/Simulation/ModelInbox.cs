using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Domain.Voting;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>
/// One request's rows in <c>approval_assignees</c> and <c>approval_votes</c>, with the predicate of the inbox query.
/// <c>InboxModelContract</c> in the storage tests compares this model with the real SQL.
/// </summary>
internal sealed class ModelInbox
{
    private readonly Dictionary<string, bool> assignees = new(StringComparer.Ordinal);
    private readonly HashSet<Principal> votes = [];
    private Approval? state;

    /// <summary>Applies only the changed rows, as a commit does.</summary>
    public void Write(Approval? before, DecisionResult result)
    {
        state = result.After!;
        var changes = InboxRow.Changes(before, state);
        foreach (var row in changes.Added.Concat(changes.Changed))
            assignees[row.Principal] = row.Open;
        foreach (var row in VoteRow.Of(result.Events))
        {
            if (row.Verdict == VoteRowVerdict.None)
                votes.Remove(row.Principal);
            else
                votes.Add(row.Principal);
        }
    }

    public bool Lists(Caller reader)
    {
        var request = state!.Request;
        var onlyByName = !reader.Self.IsUser && request.Policy is not null;
        IReadOnlyList<string> names = onlyByName ? [reader.Self.Text] : NotificationRecipients.Of(reader);
        return reader.Is(Roles.Approver)
            && names.Any(name => assignees.GetValueOrDefault(name))
            && !votes.Contains(reader.Self)
            && !(request.ExcludesResetAccounts && state.CreatedAt <= reader.Person?.Account?.ResetAt)
            && (request.Requester != reader.Self || request.AllowSelfApproval);
    }
}
