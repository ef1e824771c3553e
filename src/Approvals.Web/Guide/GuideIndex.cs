using System.Text.RegularExpressions;
using Approvals.Common.Text;
using Microsoft.Data.Sqlite;

namespace Approvals.Web.Guide;

/// <summary>
/// An in-memory full-text index of the guide's sections. SQLite's FTS5 provides the stemming, the BM25 scores and the excerpts. The index is independent of the
/// server's database, and is not thread-safe.
/// </summary>
internal sealed partial class GuideIndex : IDisposable
{
    /// <summary>Surrounds the matches in an excerpt. No document contains this control character.</summary>
    private const char Mark = '\u0001';

    private const int ExcerptWords = 32;

    private static readonly string[] Endings = ["", "s", "es", "d", "ed", "ing"];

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
            // The troubleshooting page has no single topic, so each question or symptom is the title of its answer.
            var topic = page.Name == "troubleshooting" ? section : page.Sections[0];
            command.Parameters.AddWithValue("title", $"{page.Name} {page.Title} {topic.Heading}");
            command.Parameters.AddWithValue("heading", section.Heading);
            command.Parameters.AddWithValue("body", section.Text);
            // "timeout" must also find DefaultTimeout.
            command.Parameters.AddWithValue("parts", string.Join(' ', CamelCasePart().Matches(section.Text).Select(part => part.Value)));
            command.ExecuteNonQuery();
        }

        // Stemming makes "allowance" the same as the common "allow", so a second index keeps the words as they are written.
        command.CommandText = """
            CREATE VIRTUAL TABLE written USING fts5(title, heading, body, content = '');
            INSERT INTO written (rowid, title, heading, body) SELECT rowid, title, heading, body FROM sections;
            CREATE VIRTUAL TABLE words USING fts5vocab(written, row);
            """;
        command.ExecuteNonQuery();
        transaction.Commit();
    }

    /// <summary>Quotes a word, so that no input is read as FTS5 query syntax.</summary>
    public static string TermOf(string word, bool isPrefix = false) => $"\"{word.Replace("\"", "\"\"", StringComparison.Ordinal)}\"{(isPrefix ? "*" : "")}";

    /// <summary>The sections that contain a term in any of its word forms.</summary>
    /// <param name="column"><c>title</c> or <c>heading</c>; null for the whole section.</param>
    public List<int> Find(string term, string? column = null) =>
        Query("SELECT rowid FROM sections WHERE sections MATCH @query", column is null ? term : $"{column}:{term}", row => row.GetInt32(0));

    /// <summary>The sections that contain a word as it is written, or with an ending such as -s or -ed.</summary>
    /// <inheritdoc cref="Find" path="/param"/>
    public List<int> FindWritten(string word, string? column = null)
    {
        var singular = word.EndsWith('s') ? word[..^1] : word;
        var forms = $"({AnyOf(Endings.Select(ending => TermOf(singular + ending)))})";
        var query = column is null ? forms : $"{column}:{forms}";
        return Query("SELECT rowid FROM written WHERE written MATCH @query", query, row => row.GetInt32(0));
    }

    /// <summary>A word of the guide that is one typing error away from this word; null if there is none.</summary>
    /// <remarks>A missing letter is the most frequent error, so longer words come first.</remarks>
    public string? FindCorrection(string word)
    {
        const string Sql = "SELECT term FROM words WHERE abs(length(term) - length(@query)) <= 1 ORDER BY length(term) DESC, doc DESC";
        var lower = word.ToLowerInvariant();
        return Query(Sql, lower, row => row.GetString(0)).Find(known => Nearest.Distance(lower, known) == 1);
    }

    /// <summary>The BM25 score of the text of each of these sections that contains any of the terms.</summary>
    /// <remarks>The numbers are the weights of the columns. FTS5 negates its scores.</remarks>
    public List<(int Id, double Score)> ScoreBodies(IEnumerable<int> ids, IEnumerable<string> terms) => Query(
        $"SELECT rowid, -bm25(sections, 0, 0, 1, 0.5) FROM sections WHERE sections MATCH @query AND +rowid IN ({string.Join(',', ids)})",
        AnyOf(terms), row => (row.GetInt32(0), row.GetDouble(1)));

    /// <summary>For each of these matching sections, the passage that contains the most terms, in the format of <see cref="GuideHit.Excerpt"/>.</summary>
    /// <remarks>The plus sign keeps SQLite from repeating the full-text query for each ID.</remarks>
    public Dictionary<int, string[]> ExcerptsOf(IEnumerable<int> ids, IEnumerable<string> terms) => Query(
        $"SELECT rowid, snippet(sections, 2, '{Mark}', '{Mark}', '…', {ExcerptWords}) FROM sections WHERE sections MATCH @query AND +rowid IN ({string.Join(',', ids)})",
        AnyOf(terms), row => (row.GetInt32(0), row.GetString(1).Split(Mark))).ToDictionary();

    public void Dispose() => connection.Dispose();

    private static string AnyOf(IEnumerable<string> terms) => string.Join(" OR ", terms);

    private List<T> Query<T>(string sql, string query, Func<SqliteDataReader, T> read)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.Parameters.AddWithValue("query", query);
        using var rows = command.ExecuteReader();
        var found = new List<T>();
        while (rows.Read())
            found.Add(read(rows));
        return found;
    }

    [GeneratedRegex("[A-Z]?[a-z]+(?=[A-Z])|(?<=[a-z])[A-Z][a-z]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex CamelCasePart();
}
