using System.Buffers;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;

namespace Approvals.Cli.Terraform;

/// <summary>Finds known secrets in a string, as they are and in the encodings that configurations commonly apply.</summary>
internal sealed class SecretFinder
{
    /// <summary>Shorter values, such as <c>1</c> or <c>yes</c>, appear everywhere by coincidence.</summary>
    private const int MinLength = 4;

    /// <summary>Shorter values are not matched inside a longer word or number.</summary>
    private const int MinLengthInsideWord = 8;

    private readonly ILookup<string, string> byPrefix;
    private readonly SearchValues<string> prefixes;

    public SecretFinder(IEnumerable<string> secrets)
    {
        byPrefix = secrets.Select(secret => secret.Trim()).Where(secret => secret.Length >= MinLength && secret is not ("true" or "false" or "null"))
            .SelectMany(Encodings).Distinct().ToLookup(secret => secret[..MinLength]);
        prefixes = SearchValues.Create([.. byPrefix.Select(group => group.Key)], StringComparison.Ordinal);
    }

    /// <summary>The ranges that contain secrets, in order. Overlapping secrets form one range.</summary>
    public List<Range> Find(string text)
    {
        var found = new List<Range>();
        for (var start = 0; text.AsSpan(start).IndexOfAny(prefixes) is >= 0 and var offset; start++)
        {
            start += offset;
            foreach (var secret in byPrefix[text.Substring(start, MinLength)])
            {
                var end = start + secret.Length;
                if (!text.AsSpan(start).StartsWith(secret, StringComparison.Ordinal) || IsPartOfName(text, start, end))
                    continue;
                if (found is [.., var last] && start < last.End.Value)
                    found[^1] = last.Start..Math.Max(end, last.End.Value);
                else
                    found.Add(start..end);
            }
        }

        return found;
    }

    /// <summary>True for a short value in a longer word, and for a short lowercase word in a name such as <c>app1-db</c>.</summary>
    private static bool IsPartOfName(string text, int start, int end)
    {
        if (end - start >= MinLengthInsideWord)
            return false;
        var isWord = char.IsAsciiLetterLower(text[start])
            && text[start..end].All(letter => char.IsAsciiLetterLower(letter) || char.IsDigit(letter));
        var isJoined = (text.AsSpan(..start) is [.., var before, '-' or '_'] && char.IsLetterOrDigit(before))
            || (text.AsSpan(end..) is ['-' or '_', var after, ..] && char.IsLetterOrDigit(after));
        return IsInsideWord(text, start) || IsInsideWord(text, end) || (isWord && isJoined);
    }

    private static bool IsInsideWord(string text, int position) =>
        position > 0 && position < text.Length && char.IsLetterOrDigit(text[position - 1]) && char.IsLetterOrDigit(text[position]);

    private static string[] Encodings(string secret)
    {
        var json = JsonText.Of(JsonValue.Create(secret))[1..^1];
        // Terraform's jsonencode also escapes these three characters, and its urlencode writes a space as a plus sign.
        var htmlSafeJson = json.Replace("<", @"\u003c", StringComparison.Ordinal).Replace(">", @"\u003e", StringComparison.Ordinal).Replace("&", @"\u0026", StringComparison.Ordinal);
        var url = Uri.EscapeDataString(secret);
        return [secret, json, htmlSafeJson, url, url.Replace("%20", "+", StringComparison.Ordinal), Convert.ToBase64String(Encoding.UTF8.GetBytes(secret))];
    }
}
