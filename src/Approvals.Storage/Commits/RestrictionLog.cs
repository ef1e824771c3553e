using System.Text.Json.Nodes;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Voting;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Commits;

/// <summary>
/// Writes one line to the server's log for each committed restriction, so that an operator can repeat it after an incomplete restore.
/// The lines contain IDs, roles and groups, but no free text.
/// </summary>
internal sealed class RestrictionLog(ILogger log)
{
    /// <summary>The only members of an entry that are logged.</summary>
    private static readonly string[] LoggedMembers = ["id", "member", "roles", "groups", "manager", "logins", "active", "version"];

    /// <summary>True if <see cref="Write(JournalEntry)"/> may log something.</summary>
    public static bool Concerns(JournalEntry entry) =>
        entry.Start is not null
        || entry.Rows.Any(row => row.Type is "started" or "revoked" or "erased" or "vote-retracted" or "delegation-revoked")
        || entry.Votes.Any(vote => vote.Verdict == VoteRowVerdict.Reject)
        || (!entry.IsCheck && entry.After is Approval.Decided { Decision.Outcome: not Outcome.Approved });

    public void Write(JournalEntry entry)
    {
        if (entry.Start is { IsFirst: true } || entry.Rows.Any(row => row.Type == "started"))
            WriteUse(entry.Id);
        foreach (var row in entry.Rows)
        {
            if (Describe(entry.Id, row) is not var (restriction, actor))
                continue;
            log.LogInformation("Restriction on request {ApprovalId}: {Restriction} by {Actor}", entry.Id, restriction, actor);
        }
    }

    public void Write(AdminRow entry)
    {
        var payload = AdminPayload.Parse(entry.Payload);
        log.LogInformation(
            "Administration log entry {Position}: {Type} {Subject} by {Actor}, before {Before}, after {After}",
            entry.Position, entry.Type, entry.Subject, entry.Actor, LoggedPartOf(payload.Before), LoggedPartOf(payload.After));
    }

    public void WriteUse(Guid approvalId) => log.LogInformation("Approval {ApprovalId} was used to start its action", approvalId);

    private static (string Restriction, string Actor)? Describe(Guid id, JournalRow row)
    {
        const string Server = "the server";
        // An erasure also clears the payloads of the events in its own commit.
        if (row.Payload is null)
            return row.Type == "erased" ? (row.Type, Server) : null;
        var recorded = EventCodec.Read(id, row.Version, row.At, row.Payload);
        var restriction = recorded.Event switch
        {
            ApprovalEvent.VoteCast { Verdict: Domain.Participants.Verdict.Reject } => "rejecting vote",
            ApprovalEvent.VoteRetracted => "vote retracted",
            ApprovalEvent.DelegationRevoked => "delegation revoked",
            ApprovalEvent.Decided { Outcome: Outcome.Rejected } => "rejected",
            ApprovalEvent.Decided { Outcome: Outcome.Cancelled } => "cancelled",
            ApprovalEvent.Revoked => "revoked",
            ApprovalEvent.Erased => "erased",
            _ => null,
        };
        return restriction is null ? null : (restriction, recorded.Actor?.Text ?? Server);
    }

    private static string LoggedPartOf(JsonObject? state)
    {
        var members = (state ?? []).Where(member => LoggedMembers.Contains(member.Key, StringComparer.Ordinal));
        return new JsonObject(members.Select(member => KeyValuePair.Create(member.Key, member.Value?.DeepClone()))).ToJsonString();
    }
}
