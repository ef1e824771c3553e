using System.ComponentModel.DataAnnotations;

namespace Approvals.Domain.Requests;

/// <summary>A <see cref="Source"/> as it was sent.</summary>
public sealed record SourceSpec
{
    public string? Repository { get; init; }

    public string? Ref { get; init; }

    [Required]
    public IReadOnlyList<CommitSpec?>? Commits { get; init; }

    public int? UncommittedCount { get; init; }

    public IReadOnlyList<string?>? Paths { get; init; }

    public IReadOnlyList<ComparisonSpec?>? Comparisons { get; init; }
}
