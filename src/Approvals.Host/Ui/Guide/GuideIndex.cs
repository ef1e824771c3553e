using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Ui.Guide;

/// <summary>
/// An in-memory full-text index of the guide's sections. SQLite's FTS5 provides the stemming, the BM25 scores and the excerpts. The index is independent of the
/// server's database, and is not thread-safe.
/// </summary>
internal sealed partial class GuideIndex : IDisposable
{
    /// <summary>Surrounds the matches in an excerpt. No document contains this control character.</summary>
    private const char Mark = '\u0001';

    private const int ExcerptWords = 32;

    private readonly SqliteConnection connection = new("Data Source=:memory:");

    /// <summary>A section's position in <paramref name="sections"/> is its ID.</summary>
    public GuideIndex(IEnumerable<(GuidePage Page, GuideSection Section)> sections)
    {
        connection.Open();
        using var transaction = connection.BeginTransaction();
        using var command = connection.CreateCommand();
        command.CommandText = "CREATE VIRTUAL TABLE sections USING fts5(title, heading, body, parts, tokenize = 'porter unicode61')";
        command.ExecuteNonQuery();
        command.CommandText = "INSERT INTO sections (rowid, title, heading, body, parts) VALUES (@id, @title, @heading, @body, @parts)";
        foreach (var (id, (page, section)) in sections.Index())
        {
            command.Parameters.Clear();
            command.Parameters.AddWithValue("id", id);
            command.Parameters.AddWithValue("title", $"{page.Title} {page.Sections[0].Heading}");
            command.Parameters.AddWithValue("heading", section.Heading);
            command.Parameters.AddWithValue("body", section.Text);
            // "timeout" must also find DefaultTimeout.
            command.Parameters.AddWithValue("parts", string.Join(' ', CamelCasePart().Matches(section.Text).Select(part => part.Value)));
            command.ExecuteNonQuery();
        }

        transaction.Commit();
    }

    /// <summary>Quotes a word, so that no input is read as FTS5 query syntax.</summary>
    public static string TermOf(string word, bool isPrefix = false) => $"\"{word.Replace("\"", "\"\"", StringComparison.Ordinal)}\"{(isPrefix ? "*" : "")}";

    /// <summary>The sections that contain a term in any of its word forms.</summary>
    public List<(int Id, bool InTitle, bool InHeading, double BodyScore)> Find(string term)
    {
        using var command = connection.CreateCommand();
        // The numbers are the weights of the columns. FTS5 negates its scores.
        command.CommandText = """
            SELECT rowid, bm25(sections, 1, 0, 0, 0) < 0, bm25(sections, 0, 1, 0, 0) < 0, -bm25(sections, 0, 0, 1, 0.5) FROM sections WHERE sections MATCH @term
            """;
        command.Parameters.AddWithValue("term", term);
        using var rows = command.ExecuteReader();
        var found = new List<(int, bool, bool, double)>();
        while (rows.Read())
            found.Add((rows.GetInt32(0), rows.GetBoolean(1), rows.GetBoolean(2), rows.GetDouble(3)));
        return found;
    }

    /// <summary>The passage of a matching section that contains the most terms, in the format of <see cref="GuideHit.Excerpt"/>.</summary>
    public string[] ExcerptOf(int id, IEnumerable<string> terms)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT snippet(sections, 2, @mark, @mark, '…', @words) FROM sections WHERE sections MATCH @terms AND rowid = @id";
        command.Parameters.AddWithValue("mark", Mark.ToString());
        command.Parameters.AddWithValue("words", ExcerptWords);
        command.Parameters.AddWithValue("terms", string.Join(" OR ", terms));
        command.Parameters.AddWithValue("id", id);
        return ((string)command.ExecuteScalar()!).Split(Mark);
    }

    public void Dispose() => connection.Dispose();

    [GeneratedRegex("[A-Z]?[a-z]+(?=[A-Z])|(?<=[a-z])[A-Z][a-z]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex CamelCasePart();
}
