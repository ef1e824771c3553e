using Approvals.Testing;

namespace Approvals.Cluster.Tests.History;

/// <summary>The lateness of the deadlines of a run, by the bound that applied to them.</summary>
internal sealed class LatenessReport(IEnumerable<JudgedTimer> timers, DeadlineBounds bounds)
{
    private const int MinStrictDeadlines = 200;

    private readonly ILookup<TimeSpan, TimeSpan> byBound = timers.Where(timer => timer.IsDeadline).ToLookup(timer => timer.Bound, timer => timer.Lateness);

    public IEnumerable<string> Lines() => ((TimeSpan[])[bounds.LateWhileSettled, bounds.LateWhileMoving, bounds.Late])
        .Distinct()
        .Select(bound => $"lateness of deadlines judged against the {bound.TotalSeconds:0} s bound: {new Latencies(byBound[bound])}");

    /// <summary>Reports a run that judged too few deadlines against the strict bound, because such a run proves nothing about that bound.</summary>
    public IEnumerable<string> Breaches()
    {
        var judged = byBound[bounds.LateWhileSettled].Count();
        if (judged < MinStrictDeadlines)
            yield return $"only {judged} deadlines were judged against the {bounds.LateWhileSettled.TotalSeconds:0} s bound; at least {MinStrictDeadlines} are required";
    }
}
