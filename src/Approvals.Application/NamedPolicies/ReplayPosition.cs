using Approvals.Application.Reading;

namespace Approvals.Application.NamedPolicies;

/// <summary>Where a replay continues. It reads the decided requests first, newest first, and then the pending requests.</summary>
/// <param name="After">Null at the start of a list.</param>
public sealed record ReplayPosition(bool IsInPending, PageKey? After)
{
    public static ReplayPosition Start { get; } = new(IsInPending: false, null);

    /// <inheritdoc cref="HistoryFilter.IsAutomatic"/>
    public bool? IsAutomatic { get; init; }
}
