using System.ComponentModel.DataAnnotations;

namespace Approvals.Api.Deliveries;

/// <param name="Template">The name of a message template, such as <c>approval-requested</c>.</param>
/// <param name="Channel">The name of a channel, such as <c>email</c>.</param>
public sealed record PreviewBody([property: Required] string? Template, [property: Required] string? Channel)
{
    /// <summary>A part of the message, such as <c>html</c>; null: all parts that the channel has.</summary>
    public string? Part { get; init; }

    /// <summary>A template to render instead of the stored one; needs <see cref="Part"/> when the channel has several parts.</summary>
    public string? Source { get; init; }

    /// <summary>The approval that the message is about; null: a sample request.</summary>
    public Guid? ApprovalId { get; init; }
}
