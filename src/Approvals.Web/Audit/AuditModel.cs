using Approvals.Application.Audit;
using Approvals.Http.Queries;

namespace Approvals.Web.Audit;

/// <param name="Roots">The newest signed roots, the newest first.</param>
/// <param name="Faults">What is wrong with the stored roots.</param>
public sealed record AuditModel(int Count, IReadOnlyList<AuditRoot> Roots, IReadOnlyList<string> Faults)
{
    public required DateTimeOffset Now { get; init; }

    public DateOnly Today => DateOnly.FromDateTime(Now.UtcDateTime);

    /// <summary>The invalid values in the URL.</summary>
    public IReadOnlyList<InvalidQueryValue> Unread { get; init; } = [];

    /// <summary>The first day in the export form.</summary>
    public DateOnly From { get; init; }

    /// <summary>The last day in the export form.</summary>
    public DateOnly To { get; init; }
}
