using System.Text.RegularExpressions;

namespace Approvals.Cli.Pins.Files;

/// <summary>Expands <c>~</c> and the inherited variables in a path, as the shell of a command will.</summary>
/// <param name="command">The whole command, to find the variables that it sets itself.</param>
internal sealed partial class ShellPaths(string command, Func<string, string?> environment)
{
    /// <returns>The path with a <c>$</c> wherever its value is not known before the command runs.</returns>
    public string Expand(string path)
    {
        var text = path.StartsWith("~/", StringComparison.Ordinal) ? "$HOME" + path[1..] : path;
        return Variable().Replace(text, use => ValueOf(use.Groups["name"].Value) ?? use.Value);
    }

    [GeneratedRegex(@"\$((?<name>[A-Za-z_]\w*)|\{(?<name>[A-Za-z_]\w*)\})", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Variable();

    /// <summary>A name without <c>$</c> can be an assignment, or the variable of a loop.</summary>
    [GeneratedRegex(@"(?<![\w$/{.-])[A-Za-z_]\w*", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex BareName();

    private string? ValueOf(string name) =>
        BareName().Matches(command).Any(word => word.Value == name) ? null : name == "PWD" ? "." : environment(name);
}
