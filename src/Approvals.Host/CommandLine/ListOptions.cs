using System.CommandLine;

namespace Approvals.Host.CommandLine;

/// <summary>The options for roles and groups. Each can be repeated, and each value can be a comma-separated list.</summary>
internal static class ListOptions
{
    public static Option<string[]> Roles(string? note = null) =>
        new("--role", "--roles") { Description = $"A role: requester, approver, auditor or operator. Can be repeated. {note}".TrimEnd(), HelpName = "ROLE" };

    public static Option<string[]> Groups(string? note = null) =>
        new("--group", "--groups") { Description = $"A group. Can be repeated. {note}".TrimEnd(), HelpName = "GROUP" };

    /// <summary>Returns null if the option was not given.</summary>
    public static string[]? ValuesOf(this ParseResult parsed, Option<string[]> option) => parsed.GetResult(option) is null
        ? null
        : [.. parsed.GetValue(option)!.SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))];
}
