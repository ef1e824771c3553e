using Approvals.Domain;
using Approvals.Domain.Holds;

namespace Approvals.Facts.Notices;

/// <summary>The times that limit when a held request can be approved.</summary>
/// <param name="NotBefore">The start time.</param>
/// <param name="WindowEnd">The end of the start window.</param>
public sealed record HoldLimits(DateTimeOffset? NotBefore, DateTimeOffset? WindowEnd)
{
    public static HoldLimits None { get; } = new(null, null);

    /// <summary>When the request is rejected if it is still on hold. Without its approvals, that is the time if it got them now.</summary>
    public DateTimeOffset? RejectedAt { get; init; }

    /// <summary>Set if <see cref="RejectedAt"/> depends on the time of the last vote: how long after it the request is rejected.</summary>
    public TimeSpan? RejectedAfter { get; init; }

    public static HoldLimits Of(Approval approval, DateTimeOffset now)
    {
        var request = approval.Request;
        var limits = new HoldLimits(request.NotBefore, request.WindowEnd);
        if (approval is not Approval.Pending pending)
            return limits;
        if (pending.Ready is not null)
            return limits with { RejectedAt = pending.Deadline };

        var deadline = HoldRules.DeadlineWhileReady(pending, now);
        var followsVote = request.ValidForMs is { } validity && deadline == now.AddMilliseconds(validity);
        return limits with { RejectedAt = deadline, RejectedAfter = followsVote ? deadline - now : null };
    }
}
