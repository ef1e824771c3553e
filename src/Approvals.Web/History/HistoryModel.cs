using Approvals.Application.Reading;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.History;

public sealed record HistoryModel(HistoryView View, ApprovalList Found)
{
    /// <summary>The address of the next page; null on the last page.</summary>
    public required string? Next { get; init; }

    public required DateTimeOffset Now { get; init; }

    /// <summary>In the time zone of the reader.</summary>
    public DateOnly Today { get; init; }

    /// <summary>The policies to offer in the filter, including deleted ones.</summary>
    public IReadOnlyList<NamedPolicy> Policies { get; init; } = [];

    /// <summary>Whether days are those of the reader, and not of UTC.</summary>
    public required bool IsZoneKnown { get; init; }
}
