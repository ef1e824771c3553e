namespace Approvals.Api.Deliveries;

public sealed record WebhookTestView
{
    public required Guid Id { get; init; }

    /// <summary><c>sent</c> or <c>failed</c>.</summary>
    public required string Status { get; init; }

    /// <summary>The status code of the receiver; null without an answer.</summary>
    public required int? Code { get; init; }

    public required string? Error { get; init; }

    public required long DurationMs { get; init; }
}
