using System.Globalization;

namespace Approvals.Client.Contracts;

/// <summary>A freeze or a start time that delays a request.</summary>
/// <param name="Kind"><c>freeze</c> or <c>start-time</c>.</param>
/// <param name="Reason">The reason for the freeze; null for a start time.</param>
/// <param name="Until">When the hold ends; null if it lasts until an operator lifts the freeze.</param>
/// <param name="Ready">Whether the request has its approvals.</param>
public sealed record Hold(string Kind, string? Reason, DateTimeOffset? Until, bool Ready)
{
    /// <summary>One line for a log. It ends with the operator's reason, if there is one.</summary>
    /// <param name="deadline">The deadline of the request, if it is pending.</param>
    internal string Describe(DateTimeOffset? deadline = null)
    {
        var subject = Kind == "freeze" ? "a freeze" : "its start time";
        var end = Until is { } until ? $" until {Format(until)}" : "";
        var reason = Reason is null ? "." : $": {Reason.ReplaceLineEndings(" ")}";
        return $"{DescribeApprovals(deadline)}On hold for {subject}{end}{reason}";
    }

    private static string Format(DateTimeOffset time) => time.UtcDateTime.ToString("u", CultureInfo.InvariantCulture);

    private string DescribeApprovals(DateTimeOffset? deadline)
    {
        if (!Ready)
            return "";
        if (deadline is not { } rejection || Until < rejection)
            return "The request has its approvals. ";

        var remedy = Kind == "freeze" ? ", unless an operator lifts the freeze or exempts the request" : "";
        return $"The request has its approvals, but will be rejected at {Format(rejection)}{remedy}. ";
    }
}
