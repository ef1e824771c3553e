namespace Approvals.Application.Journal;

/// <summary>Updates the database to the schema of this version, or refuses to start.</summary>
public interface ISchema
{
    /// <summary>
    /// Applies missing migrations under a lock, and fills new columns.
    /// Throws an exception with one clear line for unsafe settings, a changed migration,
    /// a newer schema with which this version cannot work, a retired database, or a running node from before the previous release.
    /// </summary>
    /// <param name="progress">Called often while all approvals are written anew, with a number and what it counts.</param>
    Task<SchemaDifference> PrepareAsync(CancellationToken cancellationToken, Action<long, string>? progress = null);

    /// <summary>
    /// What <see cref="PrepareAsync"/> would find. Changes nothing, and throws as it does, except for running nodes and a retired database.
    /// </summary>
    Task<SchemaDifference> CompareAsync(CancellationToken cancellationToken);

    /// <summary>Takes back the migrations after a version, so that an older program can start. The service must not run.</summary>
    /// <returns>The names of the migrations that were taken back.</returns>
    /// <exception cref="SchemaException">The version is before the previous release's last migration.</exception>
    /// <exception cref="DataLossException">The rollback would lose data, and <paramref name="allowDataLoss"/> is false.</exception>
    Task<IReadOnlyList<string>> RevertAsync(int version, bool allowDataLoss, CancellationToken cancellationToken);

    /// <summary>The indexes that have to be built again, because an update of the operating system has changed the order of texts.</summary>
    Task<IReadOnlyList<string>> OutdatedIndexesAsync(CancellationToken cancellationToken);
}
