using Approvals.Testing;

namespace Approvals.Cluster.Tests.History;

/// <summary>The lateness of the deadlines of a run, by the bound that applied to them.</summary>
internal sealed class LatenessReport(IEnumerable<JudgedTimer> timers, DeadlineBounds bounds)
{
    private const int MinStrictDeadlines = 200;
    private const int ListedDeadlines = 10;

    private readonly ILookup<TimeSpan, JudgedTimer> byBound = timers.Where(timer => timer.IsDeadline).ToLookup(timer => timer.Bound);

    public IEnumerable<string> Lines()
    {
        foreach (var bound in ((TimeSpan[])[bounds.LateWhileSettled, bounds.LateWhileMoving, bounds.Late]).Distinct())
            yield return $"lateness of deadlines judged against the {bound.TotalSeconds:0} s bound: {LatenessOf(byBound[bound])}";

        // An approving timeout reads its evidence first, so it waits for other things than a rejecting one.
        var strict = byBound[bounds.LateWhileSettled].ToLookup(timer => timer.Event.IsApprovingTimeout);
        yield return $"  approving timeouts against the strictest bound: {LatenessOf(strict[true])}";
        yield return $"  other deadlines against the strictest bound: {LatenessOf(strict[false])}";
        foreach (var timer in byBound[bounds.LateWhileSettled].OrderByDescending(timer => timer.Lateness).Take(ListedDeadlines))
        {
            yield return $"  {timer.Lateness.TotalMilliseconds:0} ms late: {timer.Event.Type} of {timer.Approval}, "
                + $"due {timer.Due:HH:mm:ss.fff}";
        }
    }

    /// <summary>Reports a run that judged too few deadlines against the strict bound, because such a run proves nothing about that bound.</summary>
    public IEnumerable<string> Breaches()
    {
        var judged = byBound[bounds.LateWhileSettled].Count();
        if (judged < MinStrictDeadlines)
            yield return $"only {judged} deadlines were judged against the {bounds.LateWhileSettled.TotalSeconds:0} s bound; at least {MinStrictDeadlines} are required";
    }

    private static Latencies LatenessOf(IEnumerable<JudgedTimer> judged) => new(judged.Select(timer => timer.Lateness));
}
