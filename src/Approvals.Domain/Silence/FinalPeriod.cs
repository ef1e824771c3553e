namespace Approvals.Domain.Silence;

/// <summary>The time in which an approver must have been able to vote for their silence to count.</summary>
public sealed record FinalPeriod(DateTimeOffset Start, DateTimeOffset End)
{
    /// <summary>An approver whose rejection has failed needs time to send it again.</summary>
    public static TimeSpan Length { get; } = TimeSpan.FromMinutes(1);

    /// <summary>From a minute before the deadline, or from the stage's opening if that is later, until the timeout is processed.</summary>
    /// <param name="approval">A request with a deadline.</param>
    public static FinalPeriod Of(Approval approval, DateTimeOffset now)
    {
        var deadline = approval.Deadline!.Value;
        var opening = OpeningOf(approval);
        var start = deadline - Length > opening ? deadline - Length : opening;
        return new FinalPeriod(start, now > deadline ? now : deadline);
    }

    /// <summary>When the last vote or the timeout of the previous stage opened the open stage.</summary>
    public static DateTimeOffset OpeningOf(Approval approval) => approval.Votes
        .Where(vote => vote.Stage < approval.Stage)
        .Select(vote => vote.At)
        .Append(approval.SilentStages?.LastAt ?? approval.CreatedAt)
        .Max();
}
