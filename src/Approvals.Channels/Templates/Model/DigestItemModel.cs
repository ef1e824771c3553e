namespace Approvals.Channels.Templates.Model;

/// <summary>One entry of the template variable <c>items</c>.</summary>
public sealed record DigestItemModel
{
    public required string Event { get; init; }

    public required string Happening { get; init; }

    public required bool Asks { get; init; }

    public required string Title { get; init; }

    public required string Heading { get; init; }

    public required string? Warning { get; init; }

    public required string? ProgressLine { get; init; }

    public required string? Link { get; init; }

    public required DisplayTime? Deadline { get; init; }
}
