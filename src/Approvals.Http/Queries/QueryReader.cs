using System.Globalization;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using System.Web;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Search;
using Approvals.Http.Errors;

namespace Approvals.Http.Queries;

/// <summary>Reads query values strictly and collects the errors. An empty value counts as absent, so that forms may send all their fields.</summary>
public sealed partial class QueryReader(HttpRequest request)
{
    /// <summary>The most search words. Each word costs a separate search, so further words are ignored.</summary>
    public const int MaxWords = 10;

    /// <summary>A key, a colon and a value.</summary>
    private const int MaxTag = TextRules.MaxId + 1 + TextRules.MaxId;

    private static readonly string[] TimeFormats = ["yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK", "yyyy-MM-dd'T'HH:mm:ssK", "yyyy-MM-dd'T'HH:mmK", "yyyy-MM-dd"];

    private readonly ValidationErrors errors = new();

    private readonly bool isUtf8 = PercentEncoding.IsUtf8(request.QueryString.Value ?? "");

    public void ThrowIfInvalid() => ProblemException.ThrowIfAny(errors);

    /// <summary>The values that could not be read. Pages ignore these values and show them with the reason.</summary>
    public IReadOnlyList<InvalidQueryValue> InvalidValues =>
        [.. errors.ToErrors().Select(fault => new InvalidQueryValue(fault.Key, string.Join(", ", request.Query[fault.Key].OfType<string>()), string.Join(' ', fault.Value.Distinct(StringComparer.Ordinal))))];

    public void Fail(string name, string message) => errors.Add(name, message);

    /// <param name="max">The most code points.</param>
    public string? Text(string name, int max = TextRules.MaxId)
    {
        var values = request.Query[name];
        errors.Add(name, "Must be specified only once.", when: values.Count > 1);
        var text = values.Count == 1 && values[0] is { Length: > 0 } value ? value : null;
        TextRules.SearchText(errors, name, text, max);
        errors.Add(name, "Must be percent-encoded UTF-8.", when: !isUtf8 && text is not null && text.Contains('%', StringComparison.Ordinal));
        return text;
    }

    public int Number(string name, int least, int most, int absent)
    {
        if (Text(name) is not { } text)
            return absent;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
            return number;
        errors.Add(name, $"Must be a whole number between {least} and {most}.");
        return absent;
    }

    /// <summary>Reads a cursor that is a position in a log.</summary>
    public long? Position(string name)
    {
        if (Text(name) is not { } text)
            return null;
        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var position))
            return position;
        errors.Add(name, "This cursor is not valid for this list. Start again without a cursor.");
        return null;
    }

    public Guid? Id(string name)
    {
        if (Text(name) is not { } text)
            return null;
        if (Guid.TryParseExact(text, "D", out var id))
            return id;
        errors.Add(name, "Must be a UUID, such as 0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b.");
        return null;
    }

    public bool Flag(string name) => Word(name, Flags, absent: false);

    /// <summary>Reads true or false; null if the value is absent.</summary>
    public bool? OptionalFlag(string name) => Word(name, OptionalFlags, absent: null);

    public T Word<T>(string name, IReadOnlyDictionary<string, T> words, T absent) => EnumParser.Read(errors, name, Text(name), words, absent);

    public Principal? Principal(string name)
    {
        if (Text(name) is not { } text)
            return null;
        if (Domain.Principals.Principal.TryParse(text, out var principal) || (text.Contains('@', StringComparison.Ordinal) && !text.Contains(':', StringComparison.Ordinal)
            && Domain.Principals.Principal.TryParse("user:" + text.Trim(), out principal)))
        {
            // In a query an unescaped plus sign means a space. Clients forget that in addresses such as ann+ci@example.com, which have no spaces.
            return principal.IsUser && principal.Name.Contains('@', StringComparison.Ordinal)
                ? Domain.Principals.Principal.Parse(principal.Text.Replace(' ', '+'))
                : principal;
        }

        errors.Add(name, "Must be user:NAME, group:NAME, or service:NAME.");
        return null;
    }

    public DateTimeOffset? Time(string name)
    {
        if (Text(name) is not { } text)
            return null;
        const DateTimeStyles Utc = DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal;
        // Python writes a space between date and time.
        var separated = text.Length > 10 && text[10] == ' ' ? $"{text[..10]}T{text[11..]}" : text;
        // In a query an unescaped plus sign means a space, and clients forget that in offsets.
        var written = DigitsBelow100Nanoseconds().Replace(separated.Replace(' ', '+'), "");
        if (DateTimeOffset.TryParseExact(written, TimeFormats, CultureInfo.InvariantCulture, Utc, out var time))
            return time;
        errors.Add(name, "Must be a date or a timestamp, such as 2026-01-31T09:30:00Z.");
        return null;
    }

    /// <summary>Reads a tag as people see it. It is not split, because its key and its value may contain colons.</summary>
    public string? Tag(string name)
    {
        if (Text(name, MaxTag) is not { } text)
            return null;
        if (text.LastIndexOf(':') > 0)
            return text;
        errors.Add(name, "Must be in the format key:value.");
        return null;
    }

    /// <summary>
    /// Returns the search words. A text without any word is returned as it is, so that the search finds nothing instead of everything.
    /// </summary>
    public IReadOnlyList<string> Words(string name) => Text(name) switch
    {
        null => [],
        var text when SearchWords.Terms(text) is { Count: > 0 } words => [.. words.Take(MaxWords)],
        var text => [text],
    };

    /// <summary>Reads from (inclusive) and to (exclusive). A time span whose end is before its beginning is an error.</summary>
    public (DateTimeOffset? From, DateTimeOffset? To) Span()
    {
        var (from, to) = (Time("from"), Time("to"));
        errors.Add("to", "Must not be earlier than from.", when: to < from);
        return (from, to);
    }

    /// <summary>The last digits of times such as those of Go and Java, which are more exact than ours.</summary>
    [GeneratedRegex(@"(?<=\.[0-9]{7})[0-9]+", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex DigitsBelow100Nanoseconds();

    /// <summary>Upper and lower case are the same, because Python writes True and False.</summary>
    private static Dictionary<string, bool> Flags { get; } = new(StringComparer.OrdinalIgnoreCase) { ["true"] = true, ["false"] = false };

    private static Dictionary<string, bool?> OptionalFlags { get; } =
        Flags.ToDictionary(flag => flag.Key, flag => (bool?)flag.Value, StringComparer.OrdinalIgnoreCase);
}

/// <summary>Checks the percent-encoding of a query.</summary>
public static class PercentEncoding
{
    /// <summary>
    /// True when the percent-encoded bytes are UTF-8. The framework leaves other bytes as they were written, as if the caller had meant the percent
    /// sign itself. A percent sign without two hexadecimal digits after it stands for itself.
    /// </summary>
    public static bool IsUtf8(string query) =>
        !query.Contains('%', StringComparison.Ordinal) || Utf8.IsValid(HttpUtility.UrlDecodeToBytes(query));
}
