using Approvals.Application.Journal;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Migrations;

/// <summary>The smallest rollback after which the previous release can start.</summary>
/// <param name="Version">The argument for <c>db migrate --to</c>.</param>
public sealed record RollbackPlan(int Version, IReadOnlyList<DataLoss> Losses)
{
    public const string PreviousRelease = "0.4.0";

    /// <summary>The newest migration that the previous release knows.</summary>
    internal const int PreviousSchema = 47;

    /// <returns>Null if the previous release can start without a rollback.</returns>
    public static Task<RollbackPlan?> ReadAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        var database = storage.GetRequiredService<SqlDatabase>();
        return database.Unlimited.ReadAsync(
            async connection =>
            {
                var blocking = await connection.QueryAsync(
                    $"SELECT version FROM schema_migrations WHERE compatible_from > {PreviousSchema} ORDER BY version",
                    null, row => row.GetInt32(0), cancellationToken);
                if (blocking is not [var first, ..])
                    return null;
                var undone = Migration.Of(database.Dialect, "Undo").Where(undo => undo.Version >= first);
                return new RollbackPlan(first - 1, await DeclaredLoss.CountAsync(connection, undone, cancellationToken));
            },
            cancellationToken);
    }
}
