using System.Text;
using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>Group names in one form field, separated by commas. A name that contains commas is quoted: <c>release, "CN=Security Team,DC=example"</c>.</summary>
internal static class GroupsField
{
    private const string Kind = "group:";

    public static string Text(IEnumerable<Principal> groups) => Join(groups.Select(group => group.Name));

    public static string Join(IEnumerable<string> names) => string.Join(", ", names.Select(name =>
        name.AsSpan().ContainsAny(',', '"') ? $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : name));

    public static string WithoutKind(string name) => name.StartsWith(Kind, StringComparison.OrdinalIgnoreCase) ? name[Kind.Length..] : name;

    public static IReadOnlyList<string> Names(string text)
    {
        var (names, name, isQuoted) = (new List<string>(), new StringBuilder(), false);
        for (var at = 0; at < text.Length; at++)
        {
            if (isQuoted && text.AsSpan(at).StartsWith("\"\""))
            {
                name.Append(text[at++]);
            }
            else if (text[at] == '"')
            {
                isQuoted = !isQuoted;
            }
            else if (text[at] == ',' && !isQuoted)
            {
                names.Add(name.ToString());
                name.Clear();
            }
            else
            {
                name.Append(text[at]);
            }
        }

        return [.. names.Append(name.ToString()).Select(one => one.Trim()).Where(one => one.Length > 0)];
    }
}
