namespace Approvals.Domain.Requests;

/// <summary>The configured values for fields that a create request does not have.</summary>
public sealed record RequestDefaults
{
    /// <summary>Milliseconds; one hour if nothing is configured. Null: a request without a timeout waits for ever.</summary>
    public long? DefaultTimeoutMs { get; init; } = 3_600_000;

    /// <summary>For a request without a timeout action.</summary>
    public TimeoutAction DefaultTimeoutAction { get; init; } = TimeoutAction.Reject;

    /// <summary>The channels for a request that names none.</summary>
    public IReadOnlyList<string> DefaultChannels { get; init; } = [];

    /// <summary>The channels that a request may name. Null accepts any name, for reading a document that was validated earlier.</summary>
    public IReadOnlyList<string>? KnownChannels { get; init; }
}
