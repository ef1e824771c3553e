using Approvals.Api.Reading;
using Approvals.Domain;
using Approvals.Facts.Summary;
using Approvals.Http.Queries;

namespace Approvals.Web.History;

/// <summary>
/// The Status filter of the history. A URL can combine <c>status</c>, <c>effectiveStatus</c>, <c>cause</c> and
/// <c>changesRequested</c>. The form has one field, so it sends such a combination as a list, such as <c>status=rejected,timeout</c>.
/// </summary>
public sealed record StatusFilter(
    ApprovalStatus? Outcome = null, EffectiveStatus? Effective = null, Cause? DecidedBy = null, bool RequestsChanges = false)
{
    private static readonly Choice[] Offered =
    [
        new("approved", "Approved", new(ApprovalStatus.Approved)),
        new("still-approved", "Still approved", new(Effective: EffectiveStatus.Approved)),
        new("expired", "Expired", new(Effective: EffectiveStatus.Expired)),
        new("revoked", "Revoked or superseded", new(Effective: EffectiveStatus.Revoked)),
        new("rejected", "Rejected", new(ApprovalStatus.Rejected)),
        new("changes-requested", ChangeSummary.Title, new(RequestsChanges: true)),
        new("cancelled", "Cancelled", new(ApprovalStatus.Cancelled)),
        new("superseded", "Replaced", new(DecidedBy: Cause.Superseded)),
        new("timeout", "Timed out", new(DecidedBy: Cause.Timeout)),
        new("override", "Overridden", new(DecidedBy: Cause.Override)),
        new("unreachable", "No eligible approvers", new(DecidedBy: Cause.Unreachable)),
        new("votes", "Decided by votes", new(DecidedBy: Cause.Votes)),
        new("auto", "Automatic rule", new(DecidedBy: Cause.Auto)),
        new("allowance", "Under an allowance", new(DecidedBy: Cause.Allowance)),
    ];

    /// <summary>The additional choices nearly repeat an offered one, so they appear only if the URL selects them.</summary>
    private static readonly Choice[] All =
    [
        .. Offered,
        new("still-rejected", "Currently rejected", new(Effective: EffectiveStatus.Rejected)),
        new("still-cancelled", "Currently cancelled", new(Effective: EffectiveStatus.Cancelled)),
        new("cancel", "Cancelled, not replaced", new(DecidedBy: Cause.Cancel)),
    ];

    public static StatusFilter Any { get; } = new();

    /// <summary>The value of the form field.</summary>
    public string Value => string.Join(',', Selected.Select(choice => choice.Value));

    public string Label => string.Join(" and ", Selected.Select(choice => choice.Label));

    public bool IsCombination => Selected.Skip(1).Any();

    private IEnumerable<Choice> Selected => All.Where(choice => choice.Filter.With(this) == this);

    public static StatusFilter Read(QueryReader query)
    {
        var separate = new StatusFilter(
            Effective: query.Word("effectiveStatus", HistoryQuery.EffectiveStatuses, null),
            DecidedBy: query.Word("cause", HistoryQuery.Causes, null),
            RequestsChanges: query.Flag("changesRequested"));
        var values = query.Text("status")?.Split(',') ?? [];
        var combined = All.Where(choice => values.Contains(choice.Value, StringComparer.Ordinal))
            .Aggregate(separate, (filter, choice) => filter.With(choice.Filter));
        var ignored = values.Except(combined.Selected.Select(choice => choice.Value), StringComparer.Ordinal);
        if (!ignored.Any())
            return combined;

        query.Fail("status", "Choose a status from the list.");
        return separate;
    }

    /// <summary>The options of the form field. They always include this filter.</summary>
    public (string Value, string Label)[] Options()
    {
        List<(string Value, string Label)> options = [("", "Any"), .. Offered.Select(choice => (choice.Value, choice.Label))];
        if (!options.Exists(option => option.Value == Value))
            options.Add((Value, Label));
        return [.. options];
    }

    /// <summary>Takes from the other filter only the parts that this one lacks.</summary>
    private StatusFilter With(StatusFilter other) =>
        new(Outcome ?? other.Outcome, Effective ?? other.Effective, DecidedBy ?? other.DecidedBy, RequestsChanges || other.RequestsChanges);

    private sealed record Choice(string Value, string Label, StatusFilter Filter);
}
