using Approvals.Application.Journal;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Migrations;

/// <summary>The rollback to the schema of the previous release, as the upgrade guide describes it.</summary>
public sealed record RollbackPlan(IReadOnlyList<DataLoss> Losses)
{
    public const string PreviousRelease = "0.8.0";

    /// <summary>The newest migration that the previous release knows.</summary>
    public const int PreviousSchema = 66;

    /// <summary>False if the release can start without the rollback. It then ignores the data in <see cref="Losses"/>.</summary>
    public bool IsRequired { get; private init; }

    /// <returns>Null if the release can start without a rollback, and knows all the data.</returns>
    public static Task<RollbackPlan?> ReadAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        var database = storage.GetRequiredService<SqlDatabase>();
        return database.Unlimited.ReadAsync(
            async connection =>
            {
                var blocking = await connection.QueryAsync(
                    $"SELECT version FROM schema_migrations WHERE compatible_from > {PreviousSchema} ORDER BY version",
                    null, row => row.GetInt32(0), cancellationToken);
                var losses = await DeclaredLoss.CountAsync(connection, Migration.Of(database.Dialect, "Undo"), cancellationToken);
                if (blocking.Count == 0 && losses.Count == 0)
                    return null;
                return new RollbackPlan(losses) { IsRequired = blocking.Count > 0 };
            },
            cancellationToken);
    }

    public string DescribeLosses() => string.Join("; ", Losses.Select(loss => $"{loss.Data} ({loss.Count}). {loss.Effect.TrimEnd('.')}"));

    public string Instructions() => $"to return to it, stop all nodes and run 'db migrate --to {PreviousSchema}"
        + (Losses.Count == 0 ? "', which loses nothing" : $" --allow-data-loss', which loses: {DescribeLosses()}");
}
