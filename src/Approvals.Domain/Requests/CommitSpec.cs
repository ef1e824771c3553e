using System.ComponentModel.DataAnnotations;

namespace Approvals.Domain.Requests;

/// <summary>A <see cref="SourceCommit"/> as it was sent.</summary>
public sealed record CommitSpec
{
    [Required]
    public string? Id { get; init; }

    public string? Subject { get; init; }

    [Required]
    public string? At { get; init; }
}
