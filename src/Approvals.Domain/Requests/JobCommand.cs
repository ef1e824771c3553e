using System.ComponentModel.DataAnnotations;

namespace Approvals.Domain.Requests;

/// <summary>The command of one job in an <see cref="Execution"/>.</summary>
public sealed record JobCommand
{
    [Required]
    public string? JobId { get; init; }

    /// <summary>The command with its scripts; null if it is too long to send.</summary>
    public string? Command { get; init; }
}
