using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Approvals.Application.Facts.Artifacts;

namespace Approvals.Application.Facts.Readers;

/// <summary>
/// Highlights SQL without changing or interpreting it. Destructive keywords are also marked in strings and comments, because dialects disagree on
/// where those end, and because some databases execute them.
/// </summary>
internal static partial class SqlReader
{
    private const string Objects =
        "TABLE|INDEX|VIEW|SCHEMA|DATABASE|FUNCTION|PROCEDURE|PROC|TRIGGER|SEQUENCE|TYPE|EXTENSION|ROLE|USER|LOGIN|POLICY|DOMAIN|PACKAGE|SYSTEM|OWNED|DEFAULT|PUBLICATION";

    /// <summary>Statements that ordinary prose does not start with, in any letter case, or any statement keyword in upper case.</summary>
    private const string Statement =
        $@"((?i:(CREATE|ALTER|DROP)\s+((OR|REPLACE|ALTER|UNIQUE|TEMP|TEMPORARY|MATERIALIZED|UNLOGGED|VIRTUAL|CLUSTERED|NONCLUSTERED)\s+){{0,3}}({Objects})\s"
        + @"|(INSERT|MERGE|REPLACE)\s+INTO\s|DELETE\s+FROM\s|UPDATE\s+\S{1,200}\s+SET\s|TRUNCATE\s+(TABLE\s|\S{1,200};)|SELECT\s[^;]{0,500}(\bFROM\s|;)"
        + @"|IF[\s(]{1,9}(NOT\s+)?(EXISTS\s*\(\s*SELECT\s|OBJECT_ID\s*\()|GO\r?\n|DECLARE\s+@|EXEC(UTE)?\s+(dbo\.|sp_)|LOCK\s+TABLES?\s|USE\s+\S{1,200};|SET\s+[@\w.]{1,200}\s*(=|TO\s)[^;\n]{1,200};"
        + @"|(GRANT|REVOKE)\s+(ALL|SELECT|INSERT|UPDATE|DELETE|USAGE|EXECUTE)\b|BEGIN\s*(;|TRAN)|START\s+TRANSACTION|DO\s+\$|PRAGMA\s|WITH\s+\w{1,200}\s+AS\s*\()"
        + @"|(SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER|DROP|TRUNCATE|GRANT|REVOKE|SET|USE|EXEC|EXECUTE|CALL|DECLARE|BEGIN|WITH|VACUUM|RENAME|COMMENT ON|IF (NOT )?EXISTS|IF OBJECT_ID)\b)";

    private static readonly FrozenSet<string> Destructive = Words("DROP TRUNCATE DELETE ALTER UPDATE MERGE REPLACE RENAME GRANT REVOKE EXEC EXECUTE KILL SHUTDOWN PURGE");

    private static readonly FrozenSet<string> Keywords = Words(
        "ADD ALL AND AS ASC BEGIN BETWEEN BY CALL CASCADE CASE CHECK COLUMN COMMIT CONCURRENTLY CONSTRAINT CREATE DATABASE DECLARE DEFAULT DESC DISTINCT DO ELSE END EXISTS FOR "
        + "FOREIGN FROM FUNCTION GO GROUP HAVING IF IN INDEX INNER INSERT INTO IS JOIN KEY LEFT LIKE LIMIT NOT NULL ON OR ORDER OUTER PRIMARY PROCEDURE REFERENCES RETURN "
        + "RETURNING RETURNS RIGHT ROLLBACK SCHEMA SELECT SEQUENCE SET TABLE THEN TO TRANSACTION TRIGGER TYPE UNION UNIQUE USING VALUES VIEW WHEN WHERE WITH");

    /// <summary>Whether the text starts with a statement, or with a SQL comment that a statement follows.</summary>
    public static bool LooksLikeSql(string text) => text.AsSpan().TrimStart('\uFEFF').TrimStart() is var start
        && (start is ['-', '-', ..] or ['/', '*', ..] ? StatementAtAnyLine().IsMatch(start) : StatementAtStart().IsMatch(start));

    public static Artifact Read(string text, WorkBudget budget)
    {
        var output = new SpanWriter(budget);
        var found = new List<string>();
        var next = 0;
        foreach (var match in CommentOrString().EnumerateMatches(text))
        {
            WriteWords(next, match.Index, SpanKind.Plain);
            next = match.Index + match.Length;
            WriteWords(match.Index, next, text[match.Index] == '\'' ? SpanKind.Literal : SpanKind.Comment);
        }

        WriteWords(next, text.Length, SpanKind.Plain);
        return new Artifact(ArtifactKind.Sql, [output.ToBlock()]) { Warnings = found.Count == 0 ? [] : [$"Contains {string.Join(", ", found)}"] };

        void WriteWords(int start, int end, SpanKind kind)
        {
            var part = text.AsSpan(start..end);
            var written = 0;
            foreach (var match in Word().EnumerateMatches(part))
            {
                var word = part.Slice(match.Index, match.Length);
                var isDestructive = Destructive.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(word, out var keyword);
                if (!isDestructive && (kind != SpanKind.Plain || !Keywords.GetAlternateLookup<ReadOnlySpan<char>>().Contains(word)))
                    continue;
                isDestructive = isDestructive && !ReferentialAction().IsMatch(text, start + match.Index);
                if (isDestructive && !found.Contains(keyword!))
                    found.Add(keyword!);
                output.Write(kind, part[written..match.Index]);
                output.Write(isDestructive ? SpanKind.Destructive : SpanKind.Keyword, word);
                written = match.Index + match.Length;
            }

            output.Write(kind, part[written..]);
        }
    }

    private static FrozenSet<string> Words(string words) => words.Split(' ').ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex(@"\A" + Statement, RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex StatementAtStart();

    [GeneratedRegex(@"^[ \t]{0,40}" + Statement, RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant | RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex StatementAtAnyLine();

    [GeneratedRegex(@"--[^\n]*|/\*.*?(\*/|\z)|'[^']*'?", RegexOptions.ExplicitCapture | RegexOptions.Singleline, Timeout.Infinite)]
    private static partial Regex CommentOrString();

    /// <summary>A word cannot start with a digit, because databases read <c>1DROP</c> as two tokens.</summary>
    [GeneratedRegex(@"[\p{L}_][\p{L}0-9_]*", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Word();

    /// <summary>The <c>DELETE</c> in <c>ON DELETE CASCADE</c> defines a constraint. Marking it in every table definition would bury the real warnings.</summary>
    [GeneratedRegex(@"\G(?<=\bON )(DELETE|UPDATE) (CASCADE|RESTRICT|NO ACTION|SET NULL|SET DEFAULT|CURRENT_TIMESTAMP)\b", RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex ReferentialAction();
}
