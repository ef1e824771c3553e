namespace Approvals.Domain.Holds;

/// <summary>A snapshot of the freezes that have not been lifted. It is the only answer to "what holds this request?".</summary>
/// <param name="Changes">Counts the changes to the freezes. A commit that depends on the snapshot checks this counter.</param>
public sealed record FreezeSet(long Changes, IReadOnlyList<Freeze> All)
{
    public static FreezeSet None { get; } = new(0, []);

    public IEnumerable<Freeze> ActiveAt(DateTimeOffset now) => All.Where(freeze => freeze.IsActiveAt(now));

    public FreezeSet Without(Guid id) => this with { All = [.. All.Where(freeze => freeze.Id != id)] };

    /// <summary>The active freezes that apply to a pending request or a valid approval, used or not.</summary>
    public IEnumerable<Freeze> Covering(Approval approval, DateTimeOffset now) =>
        All.Count > 0 && CanBeFrozen(approval, now) ? ApplyingTo(approval, now) : [];

    /// <summary>The current hold of a pending request that ends last; null if there is none.</summary>
    public Hold? HoldOf(Approval approval, DateTimeOffset now) => LongestHoldOf(approval, now)?.Hold;

    /// <summary>The freeze that keeps anything from starting under a valid approval, including a retry or a later job.</summary>
    public Hold? StartHoldOf(Approval approval, DateTimeOffset now) =>
        approval is Approval.Decided && LongestFreezeOf(approval, now) is { } freeze
            ? new Hold(HoldKind.Freeze, freeze.Reason, freeze.Until, Ready: true)
            : null;

    /// <summary>True if lifting the freeze would approve the request, or let something start under its approval.</summary>
    public bool ReleasesOnLift(Guid freeze, Approval approval, DateTimeOffset now)
    {
        if (approval is Approval.Decided)
            return StartHoldOf(approval, now) is not null && Without(freeze).StartHoldOf(approval, now) is null;
        var hasTimedOut = approval.Deadline <= now;
        return !hasTimedOut && HoldOf(approval, now) is { Ready: true } && Without(freeze).HoldOf(approval, now) is null;
    }

    /// <summary>The last of the freezes that follow a freeze's hold without a gap, for text that says how long a request waits.</summary>
    public Hold LastAdjoining(Hold hold, Approval approval)
    {
        while (hold is { Kind: HoldKind.Freeze, Until: { } end } && LongestFreezeOf(approval, end) is { } next)
            hold = hold with { Reason = next.Reason, Until = next.Until };
        return hold;
    }

    /// <summary>When a freeze next starts or ends; null if no such time is known.</summary>
    public DateTimeOffset? NextChangeAfter(DateTimeOffset now) => Boundaries().Where(time => time > now).Min();

    internal DateTimeOffset? LastChangeUntil(DateTimeOffset now) => Boundaries().Where(time => time <= now).Max();

    internal (Hold Hold, Guid? Freeze)? LongestHoldOf(Approval approval, DateTimeOffset now)
    {
        if (approval is not Approval.Pending)
            return null;

        var isReady = approval.Ready is not null;
        var freeze = LongestFreezeOf(approval, now);
        var start = approval.Request.NotBefore;
        if (start > now && (freeze is null || freeze.Until < start))
            return (new Hold(HoldKind.StartTime, null, start, isReady), null);
        return freeze is null ? null : (new Hold(HoldKind.Freeze, freeze.Reason, freeze.Until, isReady), freeze.Id);
    }

    /// <summary>The last of the holds that follow each other without a gap from now on. Ignores freezes whose end is unknown.</summary>
    internal Hold? LastKnownHoldOf(Approval approval, DateTimeOffset now)
    {
        var ending = All.Count == 0 ? this : this with { All = [.. All.Where(freeze => freeze.Until is not null)] };
        Hold? last = null;
        while (ending.HoldOf(approval, last?.Until ?? now) is { } next)
            last = next;
        return last;
    }

    private static bool CanBeFrozen(Approval approval, DateTimeOffset now) => approval switch
    {
        { Request.Administration: not null } => false,
        Approval.Pending => true,
        Approval.Decided { Decision.Cause: not Cause.Override, Erased: false } =>
            approval.EffectiveStatusAt(now) == EffectiveStatus.Approved,
        _ => false,
    };

    private Freeze? LongestFreezeOf(Approval approval, DateTimeOffset now) =>
        Covering(approval, now).MaxBy(freeze => freeze.Until ?? DateTimeOffset.MaxValue);

    private IEnumerable<Freeze> ApplyingTo(Approval approval, DateTimeOffset now) => ActiveAt(now)
        .Where(freeze => freeze.Covers(approval.Request.Policy?.Name))
        .Where(freeze => !approval.Exemptions.Any(exemption => exemption.Freezes.Contains(freeze.Id)));

    private IEnumerable<DateTimeOffset?> Boundaries() => All.SelectMany(freeze => new[] { freeze.PlannedStart, freeze.Until });
}
