using Approvals.Domain.Requests;

namespace Approvals.Domain.Holds;

/// <summary>A snapshot of the freezes that have not been lifted. It is the only answer to "what holds this request?".</summary>
/// <param name="Changes">Counts the changes to the freezes. A commit that depends on the snapshot checks this counter.</param>
public sealed record FreezeSet(long Changes, IReadOnlyList<Freeze> All)
{
    public static FreezeSet None { get; } = new(0, []);

    /// <summary>The current environment of each policy that has gained or changed one, by name.</summary>
    /// <remarks>Null if no freeze names an environment.</remarks>
    public IReadOnlyDictionary<string, string>? MovedPolicies { get; init; }

    public IEnumerable<Freeze> ActiveAt(DateTimeOffset now) => All.Where(freeze => freeze.IsActiveAt(now));

    public FreezeSet Without(Guid id) => this with { All = [.. All.Where(freeze => freeze.Id != id)] };

    /// <summary>The active freezes that apply to a pending request or a valid approval, used or not.</summary>
    public IEnumerable<Freeze> Covering(Approval approval, DateTimeOffset now) =>
        All.Count > 0 && CanBeFrozen(approval, now) ? ActiveAt(now).Where(freeze => AppliesTo(approval, freeze)) : [];

    /// <summary>The hold of a pending request that ends last, including freezes that follow without a gap; null if there is none.</summary>
    public Hold? HoldOf(Approval approval, DateTimeOffset now) =>
        approval is Approval.Pending ? LaterOfStartTimeAnd(LastFreezeOf(approval, now), approval, now)?.Hold : null;

    /// <summary>The freeze that keeps anything from starting under a valid approval, including a retry or a later job.</summary>
    public Hold? StartHoldOf(Approval approval, DateTimeOffset now) =>
        approval is Approval.Decided && LastFreezeOf(approval, now) is { } freeze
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

    /// <summary>When the first requests in a freeze's scope stop being frozen, given the freezes that follow it without a gap.</summary>
    /// <returns>Null if all of them are frozen until a lift.</returns>
    public DateTimeOffset? EndOfScope(Freeze freeze)
    {
        if (LastAdjoining(freeze, _ => true) == freeze)
            return freeze.Until;

        DateTimeOffset? earliest = null;
        foreach (var covers in ScopeTestsOf(freeze))
        {
            var end = LastAdjoining(freeze, covers).Until;
            if (end == freeze.Until)
                return end;
            if (earliest is null || end < earliest)
                earliest = end;
        }

        return earliest;
    }

    /// <summary>The other freezes that share a part of this freeze's scope, and are active now, or at its planned start.</summary>
    public IReadOnlyList<Freeze> Overlapping(Freeze freeze, DateTimeOffset now)
    {
        var start = freeze.IsActiveAt(now) ? now : freeze.From;
        var tests = ScopeTestsOf(freeze);
        return [.. Without(freeze.Id).ActiveAt(start).Where(other => tests.Any(covers => covers(other)))];
    }

    /// <summary>When a freeze next starts or ends; null if no such time is known.</summary>
    public DateTimeOffset? NextChangeAfter(DateTimeOffset now) => Boundaries().Where(time => time > now).Min();

    internal DateTimeOffset? LastChangeUntil(DateTimeOffset now) => Boundaries().Where(time => time <= now).Max();

    /// <summary>The hold whose end wakes a ready request. It ignores later freezes, because they can be lifted before they begin.</summary>
    internal (Hold Hold, Guid? Freeze)? LongestHoldOf(Approval approval, DateTimeOffset now) =>
        approval is Approval.Pending ? LaterOfStartTimeAnd(Longest(Covering(approval, now)), approval, now) : null;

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

    private static (Hold Hold, Guid? Freeze)? LaterOfStartTimeAnd(Freeze? freeze, Approval pending, DateTimeOffset now)
    {
        var isReady = pending.Ready is not null;
        var start = pending.Request.NotBefore;
        if (start > now && (freeze is null || freeze.Until < start))
            return (new Hold(HoldKind.StartTime, null, start, isReady), null);
        return freeze is null ? null : (new Hold(HoldKind.Freeze, freeze.Reason, freeze.Until, isReady), freeze.Id);
    }

    private static Freeze? Longest(IEnumerable<Freeze> freezes) => freezes.MaxBy(freeze => freeze.Until ?? DateTimeOffset.MaxValue);

    private bool AppliesTo(Approval approval, Freeze freeze) =>
        Covers(freeze, approval.Request) && !approval.Exemptions.Any(exemption => exemption.Freezes.Contains(freeze.Id));

    /// <summary>A request is in the environment that its policy had at its creation, and in the one that the policy has now.</summary>
    private bool Covers(Freeze freeze, ApprovalRequest request)
    {
        if (freeze.Covers(request))
            return true;
        return request.Policy?.Name is { } policy
            && MovedPolicies?.GetValueOrDefault(policy) is { } environment
            && freeze.Covers(policy, environment, request.Deployment?.Service);
    }

    /// <summary>One test for each kind of request in a freeze's scope. A test says whether another freeze covers that kind too.</summary>
    private IEnumerable<Func<Freeze, bool>> ScopeTestsOf(Freeze freeze)
    {
        // A pattern such as shop* is itself a name that it matches, and that no narrower pattern does.
        var policies = NamesIn(other => other.Policies ?? other.Except);
        var environments = NamesIn(other => other.Environments);
        var services = NamesIn(other => other.Services);
        return
            from policy in policies
            from environment in environments
            from service in services
            where freeze.Covers(policy, environment, service)
            select new Func<Freeze, bool>(other => other.Covers(policy, environment, service));

        // Null also stands for every name that no freeze has.
        HashSet<string?> NamesIn(Func<Freeze, IReadOnlyList<string>?> list) =>
            [null, .. All.Append(freeze).SelectMany(other => list(other) ?? [])];
    }

    /// <summary>The freeze with which a request's hold ends. Its reason is that of the whole hold.</summary>
    private Freeze? LastFreezeOf(Approval approval, DateTimeOffset now)
    {
        var active = Covering(approval, now);
        if (Longest(active) is not { } current)
            return null;
        var last = LastAdjoining(current, next => AppliesTo(approval, next));
        return last with { Reason = HoldReason.Of(active, last) };
    }

    /// <summary>The only answer to "until when?": the last of the applicable freezes that follow this one without a gap.</summary>
    /// <remarks>Stored freezes are ordered by their start, so one pass follows a chain of any length.</remarks>
    private Freeze LastAdjoining(Freeze freeze, Func<Freeze, bool> applies)
    {
        Freeze before;
        do
        {
            before = freeze;
            foreach (var next in All)
            {
                if (freeze.Until is { } end && next.IsActiveAt(end) && applies(next))
                    freeze = next;
            }
        }
        while (!ReferenceEquals(freeze, before));
        return freeze;
    }

    private IEnumerable<DateTimeOffset?> Boundaries() => All.SelectMany(freeze => new[] { freeze.PlannedStart, freeze.Until });
}
