using System.Text;
using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>Group names in one form field, separated by commas. A name that contains commas is quoted: <c>release, "CN=Security Team,DC=example"</c>.</summary>
internal static class GroupsField
{
    public static string Text(IEnumerable<Principal> groups) =>
        string.Join(", ", groups.Select(group => group.Name.AsSpan().ContainsAny(',', '"') ? $"\"{group.Name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : group.Name));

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
