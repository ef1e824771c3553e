using Approvals.Storage.Migrations;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Migrations;

/// <summary>Generates <c>docs/reference/compatibility.md</c> from the migrations and the losses that their undo scripts declare.</summary>
[Trait("Tier", "Lint")]
public sealed class MigrationsReferenceTests
{
    [Fact]
    public void Page_is_up_to_date()
    {
        var undoScripts = Migration.Of(SqlDialect.Postgres, "Undo").ToDictionary(undo => undo.Version);
        var rows = Migration.Of(SqlDialect.Postgres, "Migrations").SelectMany(migration => RowsOf(migration, undoScripts.GetValueOrDefault(migration.Version)));
        ReferencePage.Verify(
            "reference/compatibility.md",
            ("migrations", ReferencePage.Table(["Migration", "Data affected by a rollback", "Effect of the rollback"], rows)));
    }

    private static IEnumerable<string[]> RowsOf(Migration migration, Migration? undo)
    {
        var name = $"`{migration}`";
        if (undo is null)
            return [[name, "Not applicable", "This migration cannot be rolled back."]];
        return DeclaredLoss.Of(undo).Select(loss => new[] { name, loss.Data, loss.Effect }).DefaultIfEmpty([name, "None", ""]);
    }
}
