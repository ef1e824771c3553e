using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>One row of <c>exceptions.csv</c>, without the columns of its request.</summary>
internal sealed record ExceptionFinding(string Type, Party? Actor, string? Relation)
{
    public Principal? Voter { get; init; }

    public string? Details { get; init; }

    public long? Position { get; init; }
}
