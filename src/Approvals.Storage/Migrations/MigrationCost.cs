using System.Text.RegularExpressions;

namespace Approvals.Storage.Migrations;

/// <summary>Finds the work that grows with the data in a migration's SQL, because a released migration cannot gain a declaration.</summary>
internal static partial class MigrationCost
{
    private static readonly string[] Bookkeeping = ["schema_migrations", "approval_search_version", "state_rebuild"];

    /// <summary>The existing tables that the migration indexes, rewrites or fills from a query.</summary>
    public static IReadOnlyList<string> TablesOf(Migration migration) =>
    [
        .. Tables(Processed(), migration).Except(Tables(Created(), migration).Concat(Bookkeeping), StringComparer.Ordinal),
    ];

    private static IEnumerable<string> Tables(Regex statement, Migration migration) =>
        statement.Matches(migration.Sql).Select(match => match.Groups["table"].Value);

    [GeneratedRegex(
        """
        ^(CREATE\s(UNIQUE\s)?INDEX\s\w+\s+ON\s(?<table>\w+)
        | ALTER\sTABLE\s(?<table>\w+)\s[^;]*\b(TYPE|ADD\sCONSTRAINT|ADD\sPRIMARY|SET\sNOT\sNULL)\b
        | (UPDATE|DELETE\sFROM)\s(?<table>\w+)
        | INSERT\sINTO\s(?<table>\w+)\s[^;]*\bSELECT\b)
        """,
        RegexOptions.ExplicitCapture | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace, Timeout.Infinite)]
    private static partial Regex Processed();

    [GeneratedRegex(@"CREATE TABLE (?<table>\w+)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Created();
}
