using Approvals.Domain.Principals;

namespace Approvals.Application.Audit;

/// <summary>Selects entries of the administration log. Null in a field selects all.</summary>
public sealed record AdminLogFilter(int Limit)
{
    /// <summary>Inclusive.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>Exclusive.</summary>
    public DateTimeOffset? To { get; init; }

    public Principal? Actor { get; init; }

    /// <summary>A type, such as <c>key.created</c>, or only its noun.</summary>
    public string? Type { get; init; }

    /// <summary>Also selects the entries in which this subject joins or leaves a group.</summary>
    public string? Subject { get; init; }

    /// <summary>The administration request that permitted the changes.</summary>
    public Guid? ApprovalId { get; init; }

    /// <summary>Selects only lower positions.</summary>
    public long? Before { get; init; }
}
