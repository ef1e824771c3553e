namespace Approvals.Application.Health;

/// <summary>The latest result of one health check on this node.</summary>
public sealed record CheckReport
{
    /// <summary>The stable identifier of the check, such as <c>database-integrity</c>.</summary>
    public required string Code { get; init; }

    public required string Title { get; init; }

    public required CheckStatus Status { get; init; }

    /// <summary>A description for people. Its wording can change.</summary>
    public required string Text { get; init; }

    /// <summary>Null unless the check found a problem.</summary>
    public required string? Remedy { get; init; }

    /// <summary>Null while the check is pending.</summary>
    public required DateTimeOffset? CheckedAt { get; init; }
}
