namespace Approvals.Domain.Requests;

/// <summary>A <see cref="Highlights.Highlight"/> as it was sent.</summary>
public sealed record HighlightSpec
{
    public string? Path { get; init; }

    public string? Before { get; init; }

    public string? After { get; init; }

    public string? Label { get; init; }

    public string? Kind { get; init; }

    public string? Currency { get; init; }
}
