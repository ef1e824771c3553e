using System.Text;
using System.Text.RegularExpressions;

namespace Approvals.Application.Facts.Secrets;

/// <summary>
/// Masks Secret data in text that is not valid YAML, such as a diff or a Helm template. Indentation alone does not prove what the text is, so only a
/// value that is a single run of <c>[A-Za-z0-9+/=._-]</c> is masked.
/// </summary>
internal static partial class SecretLines
{
    public static string Mask(string text, SecretMarkers markers)
    {
        var masked = new StringBuilder();
        var next = 0;
        foreach (var value in ValuesIn(text))
        {
            masked.Append(text, next, value.Index - next).Append(markers.For(value.Value));
            next = value.Index + value.Length;
        }

        return masked.Append(text, next, text.Length - next).ToString();
    }

    /// <summary>The kind can follow the data, so each document is read to its end first. All kinds at the indentation of the data must be Secret.</summary>
    private static IEnumerable<Group> ValuesIn(string text)
    {
        foreach (var document in Documents(text))
        {
            var isSecretAt = new Dictionary<int, bool>();
            var values = new List<(int Indent, Group Value)>();
            int? data = null;
            foreach (var line in document)
            {
                var (key, value, indent) = (line.Groups["key"], line.Groups["value"], line.Groups["key"].Index - line.Index);
                if (indent > data)
                {
                    if (value.Success)
                        values.Add((data.Value, value));
                    continue;
                }

                data = key.Value is "data" or "stringData" && !value.Success ? indent : null;
                if (key.Value == "kind")
                    isSecretAt[indent] = value.Value == "Secret" && isSecretAt.GetValueOrDefault(indent, defaultValue: true);
            }

            foreach (var (_, value) in values.Where(entry => isSecretAt.GetValueOrDefault(entry.Indent)))
                yield return value;
        }
    }

    private static IEnumerable<List<Match>> Documents(string text)
    {
        var lines = new List<Match>();
        for (var line = KeyOrSeparator().Match(text); line.Success; line = line.NextMatch())
        {
            if (line.Groups["key"].Success)
            {
                lines.Add(line);
                continue;
            }

            yield return lines;
            lines = [];
        }

        yield return lines;
    }

    /// <summary>The indentation includes the sign of a diff and the dash of a list entry.</summary>
    [GeneratedRegex(
        @"^([-+ ]?---|diff |(?>[-+ \t]*)(?<key>(?>[A-Za-z0-9._-]+)):((?>[ \t]+)[""']?(?<value>(?>[A-Za-z0-9+/=._-]+))[""']?(?>[ \t]*)(\r?$|(?<=[ \t])#))?)",
        RegexOptions.ExplicitCapture | RegexOptions.Multiline,
        Timeout.Infinite)]
    private static partial Regex KeyOrSeparator();
}
