using Approvals.Facts.Artifacts;

namespace Approvals.Facts.Sql;

/// <summary>The tokens of a SQL text, and the statements in it that destroy or change something.</summary>
internal sealed record SqlScript(IReadOnlyList<SqlToken> Tokens, IReadOnlyList<SqlStatement> Statements)
{
    /// <summary>
    /// Dialects disagree on whether a backslash escapes a quote. The more plausible reading is used, together with the destructive
    /// statements that clearly start in the other one.
    /// </summary>
    public static SqlScript Of(string text)
    {
        var standard = new SqlTokenizer(text, hasBackslashEscapes: false);
        if (!text.Contains('\\', StringComparison.Ordinal))
            return new SqlScript(standard.Tokens, [.. StatementsIn(text, standard.Tokens).Select(found => found.Statement)]);

        var escaped = new SqlTokenizer(text, hasBackslashEscapes: true);
        var likely = escaped.Doubts < standard.Doubts ? escaped : standard;
        var other = likely == standard ? escaped : standard;
        var statements = StatementsIn(text, likely.Tokens)
            .Concat(StatementsIn(text, other.Tokens).Where(found => found.Statement.IsDestructive && found.IsAtStart))
            .Select(found => found.Statement);
        return new SqlScript(likely.Tokens, [.. statements.DistinctBy(found => found.Start).OrderBy(statement => statement.Start)]);
    }

    /// <param name="readsStrings">True to also read the strings that a statement executes.</param>
    private static IEnumerable<(SqlStatement Statement, bool IsAtStart)> StatementsIn(
        string text, List<SqlToken> all, bool readsStrings = true)
    {
        var tokens = all.FindAll(token => token.Kind != SqlTokenKind.Comment);
        var words = tokens.ConvertAll(token => token.End - token.Start > 16 ? "?" : text[token.Start..token.End].ToUpperInvariant());
        var executes = false;
        var isInAlter = false;
        foreach (var (index, token) in tokens.Index())
        {
            var word = words[index];
            var before = index > 0 ? words[index - 1] : ";";
            var after = index + 1 < words.Count ? words[index + 1] : ";";
            executes = word is "EXEC" or "EXECUTE" or "PREPARE" or "SP_EXECUTESQL" || executes && word is not (";" or "GO");
            isInAlter &= word is not (";" or "GO");
            if (token.Kind == SqlTokenKind.Literal && readsStrings && (executes || before is "DO" or "AS"))
            {
                foreach (var statement in ExecutedIn(text, token))
                    yield return (statement, false);
            }

            if (token.Kind != SqlTokenKind.Word)
                continue;
            var isAtStart = before is ";" or "GO" or "BEGIN" or "THEN" or "ELSE" or "LOOP" or ['$', .., '$'];
            var startsLine = index > 0 && text.AsSpan(tokens[index - 1].End..token.Start).Contains('\n');
            var mayStart = isAtStart || startsLine && !isInAlter && !IsInClause(before) || word == "ALTER" && after == "TABLE";
            if (IsDestructive(before, word, after) || mayStart && IsChange(word, after))
            {
                var statement = new SqlStatement(word == "EXEC" ? "EXECUTE" : word, token.Start);
                // An executed string can be only the first part of its statement.
                var updatesEveryRow = readsStrings && word == "UPDATE" && HasNoFilter(words, index);
                yield return (statement with { UpdatesEveryRow = updatesEveryRow }, isAtStart);
            }

            isInAlter |= word == "ALTER";
        }
    }

    /// <summary>Reads an UPDATE to its end. A WHERE clause in a subquery does not limit the updated rows.</summary>
    private static bool HasNoFilter(List<string> words, int update)
    {
        var depth = 0;
        var assigns = false;
        for (var index = update + 1; index < words.Count && words[index] is not (";" or "UPDATE"); index++)
        {
            switch (words[index])
            {
                case "(":
                    depth++;
                    break;
                case ")" when depth > 0:
                    depth--;
                    break;
                case "SET":
                    // The UPDATE clause of a MERGE names no table.
                    assigns |= index > update + 1;
                    break;
                case "WHERE" or "JOIN" or "LIMIT" or "TOP" when depth == 0:
                    return false;
                case ")" or "GO" or "SELECT" or "INSERT" or "DELETE" when depth == 0:
                    return assigns;
            }
        }

        return assigns && depth == 0;
    }

    private static IEnumerable<SqlStatement> ExecutedIn(string text, SqlToken literal)
    {
        var start = text[literal.Start] == '$' ? text.IndexOf('$', literal.Start + 1) + 1 : literal.Start + 1;
        if (start <= literal.Start || start >= literal.End)
            return [];
        var code = text[start..(literal.End - 1)].Replace("''", "' ", StringComparison.Ordinal);
        if (!SqlReader.LooksLikeSql(code))
            return [];
        return StatementsIn(code, new SqlTokenizer(code, hasBackslashEscapes: false).Tokens, readsStrings: false)
            .Select(found => found.Statement with { Start = start + found.Statement.Start });
    }

    /// <summary>The same words also name privileges, trigger events, referential actions and changes to a column's options.</summary>
    private static bool IsDestructive(string before, string word, string after) => (before, word, after) switch
    {
        _ when !SqlStatement.IsDestructiveKeyword(word) => false,
        (_, "DELETE", "FROM") => true,
        (".", _, _) or (_, _, "ON" or "OR" or "," or "=") => false,
        (_, "DROP", "NOT" or "IDENTITY" or "EXPRESSION") or (not ";", "DROP", "DEFAULT") => false,
        ("COMMIT", "DROP", ";" or "AS") or ("COMMIT", "DELETE", "ROWS") => false,
        (_, "DROP", _) => true,
        ("ON", "DELETE", "CASCADE" or "RESTRICT" or "NO" or "SET" or "TO") or (_, "TRUNCATE", "(") => false,
        ("ON", _, _) => true,
        _ => !IsInClause(before),
    };

    private static bool IsInClause(string before) =>
        before is "," or "ON" or "OR" or "OF" or "FOR" or "AFTER" or "BEFORE" or "GRANT" or "REVOKE" or "DENY" or "DO" or "KEY";

    private static bool IsChange(string word, string after) => word switch
    {
        "ALTER" or "UPDATE" or "MERGE" or "RENAME" or "GRANT" or "REVOKE" or "KILL" or "SHUTDOWN" or "PURGE" => true,
        "EXEC" or "EXECUTE" => after is not ("FUNCTION" or "PROCEDURE"),
        "REPLACE" => after != "(",
        _ => false,
    };
}
