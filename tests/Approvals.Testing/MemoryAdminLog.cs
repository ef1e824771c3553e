using System.Collections.Concurrent;
using Approvals.Application.AdminLog;

namespace Approvals.Testing;

/// <summary>Keeps the entries that are appended after their change.</summary>
public sealed class MemoryAdminLog : IAdminLog
{
    public ConcurrentQueue<AdminChange> Changes { get; } = new();

    public Task AppendAsync(AdminCall call, IReadOnlyList<AdminChange> changes, Guid? approvalId, CancellationToken cancellationToken)
    {
        foreach (var change in changes)
            Changes.Enqueue(change);
        return Task.CompletedTask;
    }
}
