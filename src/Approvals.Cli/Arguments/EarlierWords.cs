using System.Globalization;
using System.Text.Json;

namespace Approvals.Cli.Arguments;

/// <summary>Replaces the commands and options of the first release by those of today, so that scripts that were written with them still work.</summary>
internal static class EarlierWords
{
    /// <summary>The commands of the first release, and their names of today. Others may pass on options such as <c>--json</c> to another program.</summary>
    private static readonly string[] Commands = ["create", "request", "get", "show", "list", "approve", "reject", "wait", "cancel", "audit"];

    /// <returns>The line as it is where it has no earlier words.</returns>
    public static IReadOnlyList<string> Replace(IReadOnlyList<string> args)
    {
        var at = CommandIn(args);
        if (at < 0 || !Commands.Contains(args[at]))
            return args;
        var (command, rest) = (args[at], args.Skip(at + 1).ToList());
        string[] today = command switch
        {
            "create" => ["request"],
            "get" => ["show"],
            "audit" when CommandIn(rest) is >= 0 and var id && Guid.TryParse(rest[id], out _) => ["audit", "show"],
            _ => [command],
        };
        return [.. Options(command, [.. args.Take(at)]), .. today, .. Options(command, [.. rest.SelectMany(Split)])];
    }

    /// <summary>The exit code that the first release had, because a script that was written for it tells the decision by it.</summary>
    public static int CodeOf(int today) => today switch
    {
        ExitCodes.Ok or >= ExitCodes.HungUp => today,
        ExitCodes.Rejected or ExitCodes.TimedOut => 1,
        ExitCodes.Cancelled => 2,
        _ => 3,
    };

    /// <summary>The first word that is neither an option nor the value of one. Before the command only options of all commands can stand.</summary>
    private static int CommandIn(IReadOnlyList<string> args)
    {
        for (var at = 0; at < args.Count; at++)
        {
            if (!args[at].StartsWith('-'))
                return at;
            if (args[at] is "--url" or "--token" or "--output" or "-o")
                at++;
        }

        return -1;
    }

    /// <summary>Takes <c>--timeout=30s</c> apart.</summary>
    private static string[] Split(string word) => word.Split(['=', ':'], 2) is ["--timeout" or "--inputs", _] parts ? parts : [word];

    private static IEnumerable<string> Options(string command, string[] args)
    {
        for (var at = 0; at < args.Length; at++)
        {
            var next = at + 1 < args.Length ? args[at + 1] : null;
            IEnumerable<string> today = (command, args[at]) switch
            {
                (_, "--json") => ["--output", "json"],
                ("create", "--timeout") when next is not null => ["--timeout", DurationOf(args[++at])],
                ("wait", "--timeout") when next is not null => args[++at] == Duration.Never ? [] : ["--wait-for", DurationOf(args[at])],
                ("approve" or "reject", "--inputs") when next is not null => Inputs(args[++at]),
                _ => [args[at]],
            };
            foreach (var word in today)
                yield return word;
        }
    }

    /// <summary>A number without a unit was one of milliseconds, however small, and a time of day such as <c>1:30</c> was one of hours and minutes.</summary>
    private static string DurationOf(string text)
    {
        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out _))
            return text + "ms";
        return text.Contains(':', StringComparison.Ordinal) && TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var time) ? time.ToString("c", CultureInfo.InvariantCulture) : text;
    }

    /// <summary>One JSON object held all inputs.</summary>
    private static List<string> Inputs(string json)
    {
        try
        {
            return
            [
                .. JsonElement.Parse(json).EnumerateObject().Where(input => input.Value.ValueKind != JsonValueKind.Null).SelectMany(input =>
                    new[] { "--input", $"{input.Name}={(input.Value.ValueKind == JsonValueKind.String ? input.Value.GetString() : input.Value.GetRawText())}" }),
            ];
        }
        catch (Exception other) when (other is JsonException or InvalidOperationException)
        {
            throw new UsageException("--inputs must be a JSON object. Alternatively, pass --input once per value, such as --input ticket=CHG-1.");
        }
    }
}
