using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Domain;

namespace Approvals.Facts.Summary;

/// <summary>
/// Formats the times in a rejection reason that the server wrote about a hold or a start window. The reason is stored with UTC
/// timestamps, and no other field of the decision records them.
/// </summary>
public static partial class ReasonTimes
{
    /// <returns>The reason unchanged, if a person or a policy wrote it.</returns>
    [return: NotNullIfNotNull(nameof(reason))]
    public static string? Format(Approval? approval, string? reason, Func<DateTimeOffset, string> formatTime)
    {
        if (reason is null || approval is not Approval.Decided decided || !IsWrittenByServer(decided))
            return reason;
        return Timestamp().Replace(reason, match => Format(match.Value, formatTime));
    }

    private static bool IsWrittenByServer(Approval.Decided decided) =>
        decided.Decision is { Outcome: Outcome.Rejected, Cause: Cause.Timeout } || decided.IsRejectedForHold();

    private static string Format(string timestamp, Func<DateTimeOffset, string> formatTime) =>
        DateTimeOffset.TryParse(timestamp, CultureInfo.InvariantCulture, out var time) ? formatTime(time) : timestamp;

    [GeneratedRegex("2[0-9]{3}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Timestamp();
}
