namespace Approvals.Common.Text;

/// <summary>Warns a requester that a start time does not extend the time for votes. The CLI and the request form share this text.</summary>
public static class VotingDeadline
{
    /// <param name="deadline">The deadline of a request that needs votes.</param>
    /// <param name="start">The request's start time.</param>
    /// <param name="isFinal">False if the deadline escalates the request, or if another stage follows.</param>
    /// <param name="writeTime">Writes a time in the reader's time zone.</param>
    /// <returns>Null unless the deadline is before the start time.</returns>
    public static string? Warning(DateTimeOffset? deadline, DateTimeOffset? start, bool isFinal, Func<DateTimeOffset, string> writeTime)
    {
        if (deadline is null || start is null || deadline >= start)
            return null;

        var time = writeTime(deadline.Value);
        return isFinal
            ? $"Voting closes on {time}, before the start time. The request is rejected if it still needs votes then."
            : $"Voting closes on {time}, before the start time, unless an escalation or a later stage sets a new deadline.";
    }
}
