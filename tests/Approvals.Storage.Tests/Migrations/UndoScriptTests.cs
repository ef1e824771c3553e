using System.Text.RegularExpressions;
using Approvals.Storage.Migrations;

namespace Approvals.Storage.Tests.Migrations;

/// <summary>Every undo script declares the data that it loses.</summary>
public sealed partial class UndoScriptTests
{
    /// <summary>Tables and columns that no count needs to name: bookkeeping, derived values, and parts of a record that is counted as a whole.</summary>
    private static readonly string[] Uncounted = ["derived_version"];

    [Fact]
    public void Exactly_the_migrations_after_the_previous_release_have_undo_scripts()
    {
        foreach (var dialect in new[] { SqlDialect.Postgres, SqlDialect.Sqlite })
        {
            var added = Migration.Of(dialect, "Migrations").Where(migration => migration.Version > RollbackPlan.PreviousSchema);
            Migration.Of(dialect, "Undo").Select(undo => undo.ToString()).ShouldBe(added.Select(migration => migration.ToString()));
        }
    }

    [Fact]
    public void Both_databases_declare_the_same_losses() => LossesOf(SqlDialect.Sqlite).ShouldBe(LossesOf(SqlDialect.Postgres));

    [Fact]
    public void Every_dropped_table_and_column_is_counted()
    {
        foreach (var undo in Migration.Of(SqlDialect.Postgres, "Undo").Concat(Migration.Of(SqlDialect.Sqlite, "Undo")))
        {
            var counted = DeclaredLoss.Of(undo).SelectMany(loss => loss.CountSql.Split([' ', '(', ')']));
            Dropped().Matches(undo.Sql).Select(drop => drop.Groups["name"].Value).Except(Uncounted).Except(counted).ShouldBeEmpty(undo.ToString());
        }
    }

    [Theory]
    [InlineData("DROP TABLE notes")]
    [InlineData("-- Loses: Notes\nDROP TABLE notes")]
    [InlineData("-- Loses: Notes\n-- Effect: They are gone.")]
    public void Script_without_a_complete_declaration_is_refused(string sql) =>
        Should.Throw<FormatException>(() => DeclaredLoss.Of(new Migration(9999, "notes", sql))).Message.ShouldContain("9999_notes");

    private static IEnumerable<(int Version, string Data, string Effect)> LossesOf(SqlDialect dialect) =>
        Migration.Of(dialect, "Undo").SelectMany(undo => DeclaredLoss.Of(undo).Select(loss => (undo.Version, loss.Data, loss.Effect)));

    [GeneratedRegex(@"(DROP TABLE|DROP COLUMN|DELETE FROM|TRUNCATE) (?<name>\w+)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Dropped();
}
