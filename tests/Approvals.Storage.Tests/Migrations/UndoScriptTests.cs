using System.Text.RegularExpressions;
using Approvals.Storage.Migrations;

namespace Approvals.Storage.Tests.Migrations;

/// <summary>Every undo script declares the data that it loses, and the documentation lists the same data.</summary>
public sealed partial class UndoScriptTests
{
    private const string Heading = "| Migration | Affected data | Effect of the rollback |\n|---|---|---|\n";

    /// <summary>Tables and columns that no count needs to name: bookkeeping, and parts of a record that is counted as a whole.</summary>
    private static readonly string[] Uncounted =
        ["compatible_from", "schema_version", "directory_position", "directory_deletions", "directory_members", "run", "host", "questions_per_hour", "calls_per_hour"];

    [Fact]
    public void Documented_table_is_generated_from_the_scripts()
    {
        var path = Path.Combine(Root(), "docs", "backup.md");
        var text = File.ReadAllText(path);
        var start = text.IndexOf(Heading, StringComparison.Ordinal);
        var end = text.IndexOf("\n\n", start, StringComparison.Ordinal) + 1;
        var generated = TableOf(SqlDialect.Postgres);
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            File.WriteAllText(path, text[..start] + generated + text[end..]);
        else
            text[start..end].ShouldBe(generated, "run this test with UPDATE_GOLDEN=1 to generate the table");
    }

    [Fact]
    public void Both_databases_declare_the_same_losses() => TableOf(SqlDialect.Sqlite).ShouldBe(TableOf(SqlDialect.Postgres));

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

    private static string TableOf(SqlDialect dialect) => Heading + string.Concat(
        Migration.Of(dialect, "Undo").SelectMany(undo => DeclaredLoss.Of(undo).Select(loss => $"| `{undo.ToString()[..4]}` | {loss.Data} | {loss.Effect} |\n")));

    private static string Root()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Approvals.sln")))
            folder = Path.GetDirectoryName(folder) ?? throw new InvalidOperationException("The repository was not found.");
        return folder;
    }

    [GeneratedRegex(@"(DROP TABLE|DROP COLUMN|DELETE FROM|TRUNCATE) (?<name>\w+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex Dropped();
}
