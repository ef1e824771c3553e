using Approvals.Cluster.Tests.History.Checks;

namespace Approvals.Cluster.Tests.History;

/// <summary>
/// Compares what clients saw with the content of the database. Returns one sentence for each breach, and an empty list if there is none.
/// </summary>
internal static class Checker
{
    private static readonly Func<CheckedRun, IEnumerable<string>>[] Checks =
    [
        ChainCheck.Breaches, EndingCheck.Breaches, JustificationCheck.Breaches, DeadlineCheck.Breaches, ContentCheck.Breaches, OriginCheck.Breaches,
        AcknowledgementCheck.Breaches, RefusalCheck.Breaches, KeyCheck.Breaches, ReadCheck.Breaches, WaiterCheck.Breaches,
        PolicyVersionCheck.Breaches, RoutingCheck.Breaches, AllowanceCheck.Breaches, TokenCheck.Breaches, ResultCheck.Breaches,
        InputCheck.Breaches, TimeoutCheck.Breaches, HoldCheck.Breaches, StartCheck.Breaches, OrderCheck.Breaches,
    ];

    public static IReadOnlyList<string> Check(CheckedRun run) => [.. Checks.SelectMany(check => check(run))];

    /// <summary>Checks outcomes only: a timer may be late, but must not be early or missed.</summary>
    public static IReadOnlyList<string> Check(RecordedHistory history, Content content) => Check(new CheckedRun(history, content, DeadlineBounds.Generous));
}
