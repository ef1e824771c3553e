namespace Approvals.Cli;

/// <summary>The arguments cannot be used; the message says why and what to write instead.</summary>
internal sealed class UsageException(string message) : Exception(message)
{
    /// <summary>True if an input exceeds its size limit. Only the command knows what the user can do about that.</summary>
    public bool IsTooLarge { get; init; }
}
