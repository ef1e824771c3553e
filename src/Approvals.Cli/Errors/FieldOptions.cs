using System.CommandLine;
using System.Text.RegularExpressions;

namespace Approvals.Cli.Errors;

/// <summary>Maps the fields and query parameters of the API to the options and arguments that set them.</summary>
internal static partial class FieldOptions
{
    /// <summary>A field has several entries if commands use different names for it, or if several options set it.</summary>
    public static IReadOnlyList<(string Field, string Option)> All { get; } =
    [
        // Requests
        ("title", "--title"), ("description", "--description"), ("description", "--description-file"), ("context", "--context"),
        ("context", "--terraform-plan"), ("context", "--attach"), ("highlights", "--highlights"), ("link", "--link"),
        ("policy", "--policy"), ("initiator", "--initiator"), ("concurrency", "--concurrency"), ("approvers", "--approver"),
        ("requireMinApprovers", "--min"), ("timeoutMs", "--timeout"), ("timeoutAction", "--on-timeout"), ("validForMs", "--valid-for"),
        ("notBefore", "--not-before"), ("priority", "--priority"), ("workflowId", "--workflow"), ("jobId", "--job"), ("tags", "--tag"),
        ("notifyUsers", "--notify"), ("notifyChannels", "--channel"), ("sampleClaims", "--sample-claims"), ("source.paths", "--path"),
        ("service", "--service"),

        // Votes and other changes to a request
        ("comment", "--comment"), ("reason", "--reason"), ("inputs", "--input"), ("revision", "--revision"), ("allowance.uses", "--allow"),
        ("allowance.forMs", "--allow-for"), ("allowance", "--allow"), ("allowance", "--allow-for"), ("text", "--body"),
        ("text", "--body-file"), ("to", "--to"), ("running", "--running"), ("audience", "--audience"), ("audience", "--redeem"),
        ("suggestion", "--suggest"), ("changesRequested", "--request-changes"),

        // Lists
        ("q", "--query"), ("requester", "--requester"), ("approver", "--approver"), ("tag", "--tag"), ("status", "--status"),
        ("effectiveStatus", "--effective-status"), ("automatic", "--automatic"), ("from", "--from"), ("sort", "--sort"),
        ("limit", "--limit"), ("cursor", "--cursor"), ("environment", "--environment"), ("result", "--result"),

        // Administration
        ("name", "NAME"), ("roles", "--role"), ("groups", "--group"), ("expiresAt", "--expires"), ("agent.owner", "--owner"),
        ("agent.run", "--run"), ("agent.host", "--host"), ("agent.questionsPerHour", "--questions-per-hour"),
        ("agent.callsPerHour", "--calls-per-hour"), ("displayName", "--display-name"), ("manager", "--manager"), ("logins", "--login"),
        ("send", "--send"), ("policies", "--policy"), ("except", "--except"), ("until", "--until"), ("template", "TEMPLATE"),
        ("channel", "--channel"), ("part", "--part"), ("source", "--source"), ("approvalId", "--approval"), ("node", "NODE"),
        ("environments", "--environment"), ("services", "--service"), ("timeZone", "--time-zone"), ("weekly", "--from"),
    ];

    /// <param name="path">A field, or a part of one, such as <c>approvers[0]</c>.</param>
    /// <returns>The option or argument, and the rest of the path. Null if the command cannot set the field.</returns>
    public static (Symbol Symbol, string Part)? Find(string path, ParseResult parsed)
    {
        // Each time of a span has its own repeated option, so weekly[1].until is the second --until.
        path = WeeklyTimePath().Replace(path, "${field}${position}");
        var command = parsed.CommandResult.Command;
        var symbols = command.Options.Concat<Symbol>(command.Arguments);
        var found = All.Where(entry => IsWithin(path, entry.Field))
            .Join(symbols, entry => entry.Option, symbol => symbol.Name, (entry, symbol) => (symbol, path[entry.Field.Length..]))
            .ToList();
        if (found.Exists(match => IsGiven(match.symbol, parsed)))
            return found.Find(match => IsGiven(match.symbol, parsed));
        // The value is in the request file, which uses the API's names.
        var hasFile = command.Options.Any(option => option.Name == "--file" && IsGiven(option, parsed));
        if (hasFile || found.Count == 0)
            return null;
        return found[0];
    }

    public static bool IsGiven(Symbol symbol, ParseResult parsed) => parsed.GetResult(symbol) is { Tokens.Count: > 0 };

    private static bool IsWithin(string path, string field) =>
        path.StartsWith(field, StringComparison.Ordinal) && (path.Length == field.Length || path[field.Length] is '[' or '.' or '/');

    [GeneratedRegex(@"^weekly(?<position>\[[0-9]+\])\.(?<field>from|until)$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex WeeklyTimePath();
}
