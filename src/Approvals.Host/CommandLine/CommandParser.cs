using System.CommandLine;

namespace Approvals.Host.CommandLine;

/// <summary>Parses the arguments of a command that remain after the settings are removed.</summary>
internal static class CommandParser
{
    /// <summary>An argument that starts with @ is a name here, not a file of further arguments.</summary>
    private static readonly ParserConfiguration Configuration = new() { ResponseFileTokenReplacer = null };

    /// <summary>These commands accept their options as ASP.NET Core accepts settings: in any letter case, as <c>/name VALUE</c>, and as <c>name=VALUE</c>.</summary>
    private static readonly string[] LenientCommands = ["token", "demo"];

    public static ParseResult Parse(RootCommand root, IReadOnlyList<string> args) =>
        root.Parse(args is [var verb, ..] && LenientCommands.Contains(verb) ? [verb, .. Normalize(args.Skip(1))] : args, Configuration);

    private static IEnumerable<string> Normalize(IEnumerable<string> args)
    {
        var isValue = false;
        foreach (var arg in args)
        {
            var parts = arg.Split('=', 2);
            var isOption = !isValue && (arg.StartsWith("--", StringComparison.Ordinal) || arg.StartsWith('/') || parts.Length == 2);
            isValue = isOption && parts.Length == 1;
            yield return isOption ? "--" + parts[0].TrimStart('-', '/').ToLowerInvariant() : arg;
            if (isOption && parts.Length == 2)
                yield return parts[1];
        }
    }
}
