namespace Approvals.Application.Maintenance;

/// <summary>Checks the timeouts and other settings that the server applies to its database sessions.</summary>
public interface ISessionSettings
{
    /// <summary>The names of the settings that are not in force on pooled connections, sorted. Always empty on SQLite.</summary>
    Task<IReadOnlyList<string>> FindDroppedAsync(CancellationToken cancellationToken);
}
