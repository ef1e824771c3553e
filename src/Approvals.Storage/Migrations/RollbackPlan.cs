using Approvals.Application.Journal;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Migrations;

/// <summary>The rollback to the schema of an earlier release, as the upgrade guide describes it.</summary>
/// <param name="Version">The argument for <c>db migrate --to</c>.</param>
public sealed record RollbackPlan(int Version, IReadOnlyList<DataLoss> Losses)
{
    public const string PreviousRelease = "0.7.0";

    /// <summary>The newest migration that the previous release knows.</summary>
    public const int PreviousSchema = 59;

    /// <summary>False if the release can start without the rollback. It then ignores the data in <see cref="Losses"/>.</summary>
    public bool IsRequired { get; private init; }

    /// <param name="schema">The newest migration that the release knows.</param>
    /// <returns>Null if the release can start without a rollback, and knows all the data.</returns>
    public static Task<RollbackPlan?> ReadAsync(IServiceProvider storage, int schema, CancellationToken cancellationToken)
    {
        var database = storage.GetRequiredService<SqlDatabase>();
        return database.Unlimited.ReadAsync(
            async connection =>
            {
                var blocking = await connection.QueryAsync(
                    $"SELECT version FROM schema_migrations WHERE compatible_from > {schema} ORDER BY version",
                    null, row => row.GetInt32(0), cancellationToken);
                var undone = Migration.Of(database.Dialect, "Undo").Where(undo => undo.Version > schema);
                var losses = await DeclaredLoss.CountAsync(connection, undone, cancellationToken);
                if (blocking.Count == 0 && losses.Count == 0)
                    return null;
                return new RollbackPlan(schema, losses) { IsRequired = blocking.Count > 0 };
            },
            cancellationToken);
    }

    public string DescribeLosses() => string.Join("; ", Losses.Select(loss => $"{loss.Data} ({loss.Count}). {loss.Effect.TrimEnd('.')}"));

    public string Instructions() => $"to return to it, stop all nodes and run 'db migrate --to {Version}"
        + (Losses.Count == 0 ? "', which loses nothing" : $" --allow-data-loss', which loses: {DescribeLosses()}");
}
