using System.Text.Json;
using Approvals.Domain.Receipts;

namespace Approvals.Domain.Audit;

/// <summary>Verifies a stored hash chain that was read as a whole, and compares the state of the approval with it.</summary>
public static class ChainVerifier
{
    private const string OtherDecision = "The approval's decision does not match the audit log.";

    /// <summary>Verifies the chain of one approval.</summary>
    /// <param name="rows">All rows in the order of versions.</param>
    /// <param name="head">Version and hash in the state row. They show whether the end of the chain is missing. Null if they are not known.</param>
    /// <param name="id">The approval to which the rows belong in the database. Null if it is not known.</param>
    /// <returns>A sentence about the first error; null if the chain is intact.</returns>
    public static string? Fault(IReadOnlyList<JournalRow> rows, (int Version, string Hash)? head = null, Guid? id = null) =>
        ChainFault(rows, head, id) ?? (head is { } kept && kept.Version != rows.Count ? "The audit log has events after the approval's current version." : null);

    /// <summary>
    /// Verifies the chain of an approval that was read, and compares what people see of the approval, and its policy, with what its events give. After an
    /// erasure, and with an event of a newer version, only the decision can be compared.
    /// </summary>
    /// <param name="rows">All rows in the order of versions. There may be newer ones than the approval has, because they were read after it.</param>
    /// <returns>A sentence about the first error; null if there is none.</returns>
    public static string? ApprovalFault(IReadOnlyList<JournalRow> rows, Approval approval)
    {
        if (ChainFault(rows, (approval.Version, approval.HeadHash), approval.Id) is { } fault)
            return fault;
        var own = rows.Take(approval.Version).ToList();
        var decision = (approval as Approval.Decided)?.Decision;
        if ((decision?.Outcome, decision?.Cause) != DecisionIn(own))
            return OtherDecision;
        // An event of an unknown type is from a newer version, whose nodes work beside this one during an upgrade: a type that somebody changed is a fault of the chain.
        return own.Exists(row => row.Payload is null || !EventTypes.Names.Contains(row.Type)) ? null : ViewFault(own, approval);
    }

    /// <summary>Compares the decision in a state row, which no hash covers, with the journal. This is also possible after an erasure.</summary>
    /// <param name="rows">All rows of a chain without errors.</param>
    /// <param name="state">The <see cref="ApprovalSnapshot"/> as JSON.</param>
    /// <param name="listed">The columns of the state row from which lists and statistics have the decision. Null if they are not known.</param>
    /// <returns>A sentence about the difference; null if there is none.</returns>
    public static string? DecisionFault(IReadOnlyList<JournalRow> rows, string state, (string Status, string? Outcome, string? Cause)? listed = null)
    {
        try
        {
            var decision = JsonSerializer.Deserialize(state, DomainJson.Compact.ApprovalSnapshot)?.Decision;
            var given = DecisionIn(rows);
            var (outcome, cause) = (NameOf(given.Outcome), NameOf(given.Cause));
            return (decision?.Outcome, decision?.Cause) == given
                && (listed is not { } columns || columns == (outcome ?? "pending", outcome, cause))
                ? null
                : OtherDecision;
        }
        catch (JsonException)
        {
            return "The approval's stored state cannot be read.";
        }
    }

    private static string? ChainFault(IReadOnlyList<JournalRow> rows, (int Version, string Hash)? head, Guid? id)
    {
        var check = new ChainCheck(head, id);
        foreach (var row in rows)
            check.Add(row);
        return check.Fault();
    }

    /// <summary>The first decision, because a state that was changed back to pending can be decided again. Both parts are null if there is none.</summary>
    private static (Outcome? Outcome, Cause? Cause) DecisionIn(IEnumerable<JournalRow> rows)
    {
        var decided = rows.FirstOrDefault(row => row.Type == "decided");
        var record = decided is null ? null : JsonSerializer.Deserialize(decided.Record, DomainJson.Compact.AuditRecord);
        return (record?.Outcome, record?.Cause);
    }

    /// <param name="rows">The rows up to the version of the approval, each with its payload.</param>
    private static string? ViewFault(List<JournalRow> rows, Approval approval)
    {
        Approval given;
        try
        {
            given = rows.Select(row => EventCodec.Read(approval.Id, row.Version, row.At, row.Payload!)).Aggregate((Approval?)null, Evolver.Evolve)!;
        }
        catch (Exception unreadable) when (unreadable is JsonException or FormatException or InvalidOperationException)
        {
            return "The audit log contains an event that this server version cannot read.";
        }

        var different = MembersOf(WithoutUnrecordedFacts(approval)).Zip(MembersOf(WithoutUnrecordedFacts(given)))
            .Where(pair => pair.First.Value.GetRawText() != pair.Second.Value.GetRawText())
            .Select(pair => JsonNamingPolicy.KebabCaseLower.ConvertName(pair.First.Name).Replace('-', ' ')).ToList();
        // The conditions of an automatic approval are in no view, but receipts sign them.
        if (PolicyView.Of(approval.Request).Hash() != PolicyView.Of(given.Request).Hash())
            different.Add("policy");
        if (approval.Comments.Zip(given.Comments).Any(pair => pair.First.CouldVote != pair.Second.CouldVote))
            different.Add("voting rights of commenters");
        if (!(approval.Request.Form ?? []).SequenceEqual(given.Request.Form ?? []))
            different.Add("form");
        if (different.Count == 0 && ReadinessOf(approval) != ReadinessOf(given))
            different.Add("readiness");
        // No view has the principals as which a vote counts, but the evidence export does.
        if (different.Count == 0 && !RightsOf(approval).SequenceEqual(RightsOf(given)))
            different.Add("voting rights");
        return different.Count == 0 ? null : $"The approval's stored state does not match its events. Fields that differ: {string.Join(", ", different)}.";
    }

    /// <summary>No event records a restore, the current freezes, the group, or a start that a version before 0.6.0 stored.</summary>
    private static Approval WithoutUnrecordedFacts(Approval approval) => approval is Approval.Decided decided
        ? decided with { Freezes = null, Group = null, CollectedAt = null, RestoredAt = null }
        : approval with { Freezes = null, Group = null };

    /// <summary>No view has the grounds on which a ready request will be approved.</summary>
    private static string? ReadinessOf(Approval approval) =>
        approval.Ready is { } ready ? JsonSerializer.Serialize(ready, DomainJson.Compact.ReadyState) : null;

    private static IEnumerable<string> RightsOf(Approval approval) => approval.Votes
        .SelectMany(vote => new[] { vote.Principals, vote.Delegators })
        .Concat(approval.Delegations.Select(delegation => delegation.Principals))
        .Select(principals => string.Join('\n', principals));

    private static JsonElement.ObjectEnumerator MembersOf(Approval approval) =>
        JsonSerializer.SerializeToElement(ApprovalView.Of(approval, approval.UpdatedAt), DomainJson.Compact.ApprovalView).EnumerateObject();

    private static string? NameOf(Enum? value) => value?.ToString().ToLowerInvariant();
}
