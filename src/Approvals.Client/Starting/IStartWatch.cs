using Approvals.Client.Contracts;

namespace Approvals.Client.Starting;

/// <summary>How <see cref="StartWait"/> observes an approval. Hooks and MCP have their own, because they also run in the server.</summary>
internal interface IStartWatch
{
    /// <summary>Waits for the decision and the end of a freeze. It may return earlier, and throws no temporary failure.</summary>
    Task WaitAsync(Guid id, Action<string?> onHold, CancellationToken cancellationToken);

    Task<Approval> ReadAsync(Guid id, CancellationToken cancellationToken);
}
