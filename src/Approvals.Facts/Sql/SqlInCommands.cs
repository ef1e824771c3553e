using System.Collections.Frozen;
using Approvals.Common.Shell;
using Approvals.Facts.Artifacts;

namespace Approvals.Facts.Sql;

/// <summary>Finds the SQL that a command passes to a database client, as an argument, through a pipe or in a here-document.</summary>
internal static class SqlInCommands
{
    private const int MaxDepth = 3;

    private static readonly FrozenSet<string> Clients =
        "psql mysql mariadb sqlite sqlcmd sqlplus duckdb clickhouse clickhouse-client cockroach snowsql bq cqlsh trino usql pgcli mycli"
            .Split(' ').ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <returns>The statements in order, with their positions in the command.</returns>
    public static IEnumerable<SqlStatement> In(string command)
    {
        if (!Clients.Any(client => command.Contains(client, StringComparison.OrdinalIgnoreCase)))
            yield break;
        var words = WordsOf(command, 0).ToList();
        if (!words.Exists(word => Clients.Contains(KnownPrograms.NameOf(word))))
            yield break;
        var next = 0;
        foreach (var sql in words.Select(WithoutOption).Append(HereDocumentOf(command)).Where(SqlReader.LooksLikeSql))
        {
            // Quoting can make a word differ from the command's text, so each keyword is looked up again.
            foreach (var statement in SqlScript.Of(sql).Statements)
            {
                next = Math.Max(next, command.IndexOf(statement.Keyword, next, StringComparison.OrdinalIgnoreCase));
                yield return statement with { Start = next };
                next = Math.Min(command.Length, next + 1);
            }
        }
    }

    /// <summary>An argument of a shell or of ssh can be a command itself.</summary>
    private static IEnumerable<string> WordsOf(string script, int depth) => ShellSplitter.Split(script)
        .SelectMany(command => command.Words)
        .SelectMany(word => depth < MaxDepth && word.Contains(' ', StringComparison.Ordinal) && !SqlReader.LooksLikeSql(WithoutOption(word))
            ? WordsOf(word, depth + 1)
            : [word]);

    private static string WithoutOption(string word) => word switch
    {
        ['-', '-', not ' ', ..] => word[(word.IndexOf('=', StringComparison.Ordinal) + 1)..],
        ['-', not '-', .. var value] => value,
        _ => word,
    };

    private static string HereDocumentOf(string command)
    {
        var start = command.IndexOf("<<", StringComparison.Ordinal);
        if (start < 0)
            return "";
        return command.AsSpan(start) is ['<', '<', '<', .. var word]
            ? word.TrimStart(" \"'").ToString()
            : command[Math.Max(start, command.IndexOf('\n', start))..];
    }
}
