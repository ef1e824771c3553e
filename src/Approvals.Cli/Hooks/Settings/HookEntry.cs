using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Approvals.Cli.Hooks.Settings;

/// <summary>A hook in a JSON settings file.</summary>
/// <param name="Group">The object that has the matcher. For agents without groups it is the handler itself.</param>
/// <param name="Handler">The object that has the command or the URL.</param>
/// <param name="HasWildcards">Whether an empty matcher and <c>*</c> select all tools. Otherwise they select none.</param>
internal sealed record HookEntry(JsonObject Group, JsonObject Handler, bool HasWildcards)
{
    /// <summary>Whether the hook is called for every tool and all arguments.</summary>
    public bool MatchesAll =>
        Handler["if"] is null && (Group["matcher"] is null || Matcher == ".*" || HasWildcards && Matcher is "" or "*");

    public string Matcher => Group["matcher"]?.ToString() ?? "";

    public bool Matches(string tool)
    {
        if (MatchesAll || Handler["if"] is not null)
            return MatchesAll;
        // Agents differ in whether a plain list of names must match the whole name, so the stricter reading applies.
        if (Matcher.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-' or '|' or ',' or ' '))
            return Matcher.Split(['|', ','], StringSplitOptions.TrimEntries).Contains(tool, StringComparer.Ordinal);
        try
        {
            return Regex.IsMatch(tool, Matcher, RegexOptions.None, TimeSpan.FromSeconds(1));
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
