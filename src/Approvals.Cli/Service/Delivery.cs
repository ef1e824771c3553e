namespace Approvals.Cli.Service;

/// <param name="Status"><c>pending</c>, <c>sent</c>, <c>failed</c>, <c>read</c> or <c>dropped</c>.</param>
internal sealed record Delivery(Guid Id, string Channel, string Event, string Status)
{
    public string? Recipient { get; init; }

    public int Attempts { get; init; }

    public string? LastError { get; init; }

    public DateTimeOffset? SentAt { get; init; }
}
