using Approvals.Domain;
using Approvals.Domain.Context;

namespace Approvals.Web.Review;

/// <summary>One part of a single value of a context.</summary>
public sealed record ContextValueModel
{
    public const int BytesOfPart = 400_000;

    public required Approval Approval { get; init; }

    public required string Pointer { get; init; }

    public required string? Label { get; init; }

    /// <summary>The part that starts at the character <see cref="From"/>.</summary>
    public required string Text { get; init; }

    public required int From { get; init; }

    /// <summary>The length of the whole value in characters (UTF-16).</summary>
    public required int Length { get; init; }

    /// <summary>Where the value differs from the earlier approval; null when it does not or when one value is missing.</summary>
    public required TextDifference? Difference { get; init; }

    public string Address => $"/approvals/{Approval.Id}";

    public int? Next => From + Text.Length < Length ? From + Text.Length : null;
}
