using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>Verifies the hash chain of the administration log, and compares it with signed roots and an earlier export.</summary>
public sealed class AdminLogAudit(IAdminLogReader log)
{
    /// <param name="exported">The last entry of an earlier export, or null.</param>
    /// <returns>A line for each fault.</returns>
    public async Task<IReadOnlyList<string>> VerifyAsync(
        IReadOnlyList<AuditRoot> roots, AdminLogHead? exported, CancellationToken cancellationToken)
    {
        var unseen = roots.Select(root => root.Admin).Append(exported).OfType<AdminLogHead>().ToHashSet();
        var check = new AdminChainCheck();
        await foreach (var row in log.ReadAsync(0, cancellationToken))
        {
            check.Add(row);
            unseen.Remove(new AdminLogHead(row.Position, row.Hash));
        }

        var faults = new List<string>();
        if (check.Fault() is { } fault)
            faults.Add($"admin {fault}");
        if (exported is not null && unseen.Contains(exported))
            faults.Add($"admin Entry {exported.Position} of the administration log is in the export, but was removed or rewritten.");
        foreach (var root in roots)
        {
            if (root.Admin is { } head && unseen.Contains(head))
                faults.Add($"root {root.Number} The administration log up to entry {head.Position} does not match what was signed.");
        }

        return faults;
    }
}
