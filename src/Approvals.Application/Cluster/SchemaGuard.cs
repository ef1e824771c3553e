namespace Approvals.Application.Cluster;

/// <summary>Enforces what <see cref="RequiredSchema"/> returns.</summary>
public static class SchemaGuard
{
    /// <summary>Call this after validation and never for a preview. A call that stores nothing must not prevent a rollback.</summary>
    /// <exception cref="OlderVersionException">A node of an older version is running.</exception>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public static async Task RequireAsync(this IOlderVersions older, SchemaRequirement requirement, CancellationToken cancellationToken)
    {
        if (requirement == SchemaRequirement.NoOlderNodeAgain)
            await older.ShutOutAsync(cancellationToken);
        else if (await older.IsOneRunningAsync(cancellationToken))
            throw new OlderVersionException();
    }
}
