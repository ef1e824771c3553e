using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Search;

namespace Approvals.Storage;

/// <summary>The texts of a state row. They are written before the entry is queued, so that the loop that commits only copies them.</summary>
internal sealed record StateRow
{
    private static readonly string CommentedType = EventTypes.NameOf(typeof(ApprovalEvent.Commented));

    public required string Status { get; init; }

    public required string State { get; init; }

    /// <summary>Null when the comments did not change.</summary>
    public required string? Comments { get; init; }

    /// <summary>Large remarks are stored separately from the state; null when the state contains them.</summary>
    public required string? Remarks { get; init; }

    public required string? Request { get; init; }

    /// <summary>Written only together with <see cref="Request"/>.</summary>
    public required RequestColumns? Columns { get; init; }

    public required string? Tags { get; init; }

    public required DateTimeOffset? Deadline { get; init; }

    public required DateTimeOffset? DecidedAt { get; init; }

    public required string? Outcome { get; init; }

    public required string? Cause { get; init; }

    public required IReadOnlyList<string> Words { get; init; }

    public static StateRow Of(JournalEntry entry)
    {
        var after = entry.After;
        var decision = (after as Approval.Decided)?.Decision;
        var erases = entry.ErasedVersions.Count > 0;
        var renames = entry.Rows.Any(row => row.Type == EventTypes.Pseudonymized);
        var writesRequest = entry.IsCreate || erases || renames;
        var isLarge = Approvals.Domain.Remarks.AreLarge(after);
        var snapshot = isLarge ? ApprovalSnapshot.Of(after).WithoutRemarks() : ApprovalSnapshot.Of(after);
        return new StateRow
        {
            Status = EnumNames.Of(ApprovalView.StatusOf(after)),
            State = RowJson.Of(snapshot),
            Comments = erases || entry.Rows.Any(row => row.Type == CommentedType) ? JsonSerializer.Serialize(after.Comments, DomainJson.Compact.IReadOnlyListComment) : null,
            Remarks = isLarge ? JsonSerializer.Serialize(Approvals.Domain.Remarks.Of(after), DomainJson.Compact.Remarks) : null,
            Request = writesRequest ? RowJson.Of(after.Request) : null,
            Columns = writesRequest ? new RequestColumns(after) : null,
            Tags = entry.IsCreate && after.Request.Tags.Count > 0 ? JsonSerializer.Serialize(after.Request.Tags) : null,
            Deadline = (after as Approval.Pending)?.Deadline,
            DecidedAt = decision?.At,
            Outcome = decision is null ? null : EnumNames.Of(decision.Outcome),
            Cause = decision is null ? null : EnumNames.Of(decision.Cause),
            Words = entry.IsCreate ? SearchWords.Of(after.Request) : [],
        };
    }

    /// <summary>The value of the column <c>result</c>.</summary>
    public static string? ResultOf(Approval approval) =>
        approval is Approval.Decided { CurrentResult: { } result } ? EnumNames.Of(result.Outcome) : null;

    /// <summary>The column <c>requests_changes</c>, which is true or null.</summary>
    public static bool? RequestsChanges(Approval approval) =>
        approval is Approval.Decided decided && decided.Decision.RequestsChanges() ? true : null;

    /// <param name="comments">The text from the database; null when there is none or it was not read.</param>
    /// <param name="remarks">The text from the database; null when there is none or it was not read.</param>
    /// <exception cref="UnreadableApprovalException">This version of the service does not understand the state.</exception>
    public static Approval Restore(Guid id, string request, string state, string? comments = null, string? remarks = null)
    {
        try
        {
            return JsonSerializer.Deserialize(state, DomainJson.Compact.ApprovalSnapshot)!.Restore(
                id,
                JsonSerializer.Deserialize(request, DomainJson.Compact.ApprovalRequest)!,
                comments is null ? null : JsonSerializer.Deserialize(comments, DomainJson.Compact.IReadOnlyListComment),
                remarks is null ? null : JsonSerializer.Deserialize(remarks, DomainJson.Compact.Remarks));
        }
        catch (Exception fault) when (fault is JsonException or NotSupportedException or ArgumentException or InvalidOperationException or NullReferenceException)
        {
            throw new UnreadableApprovalException(id, fault);
        }
    }

    /// <summary>Returns null when this version does not understand the state, because one approval must not stop work on many.</summary>
    public static Approval? TryRestore(Guid id, string request, string state, string? comments = null, string? remarks = null)
    {
        try
        {
            return Restore(id, request, state, comments, remarks);
        }
        catch (UnreadableApprovalException)
        {
            return null;
        }
    }
}
