namespace Approvals.Cli.Service;

/// <param name="Status"><c>sent</c> or <c>failed</c>.</param>
internal sealed record WebhookTest(Guid Id, string Status)
{
    /// <summary>The HTTP status of the receiver; null when it did not answer.</summary>
    public int? Code { get; init; }

    public string? Error { get; init; }

    public long DurationMs { get; init; }
}
