namespace Approvals.Application.Lifecycle;

public interface IDatabaseProbe
{
    /// <summary>Throws if the database does not answer. Reads no table, so it also works during a migration.</summary>
    Task PingAsync(CancellationToken cancellationToken);
}
