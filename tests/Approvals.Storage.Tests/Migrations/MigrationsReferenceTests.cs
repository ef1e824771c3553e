using Approvals.Storage.Migrations;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Migrations;

/// <summary>Generates <c>docs/reference/compatibility.md</c> from the losses that the undo scripts declare.</summary>
public sealed class MigrationsReferenceTests
{
    [Fact]
    public void Page_is_up_to_date()
    {
        var rows = Migration.Of(SqlDialect.Postgres, "Undo").SelectMany(RowsOf);
        ReferencePage.Verify(
            "reference/compatibility.md",
            ("migrations", ReferencePage.Table(["Migration", "Data affected by a rollback", "Effect of the rollback"], rows)));
    }

    private static IEnumerable<string[]> RowsOf(Migration undo)
    {
        var name = $"`{undo}`";
        return DeclaredLoss.Of(undo).Select(loss => new[] { name, loss.Data, loss.Effect }).DefaultIfEmpty([name, "None", ""]);
    }
}
