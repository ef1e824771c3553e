namespace Approvals.Cli.Service;

/// <summary>A line of <c>approvals watch -o json</c>, with the members of the service's event stream.</summary>
/// <param name="Type">The newest event.</param>
internal sealed record ChangeLine(long Position, string Type, Guid Id, int Version)
{
    /// <summary>All types of events, when the line stands for several.</summary>
    public IReadOnlyList<string>? Types { get; init; }
}
