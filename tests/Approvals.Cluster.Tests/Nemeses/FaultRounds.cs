using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Nemeses;

/// <summary>
/// Causes faults in a cluster, in rounds. Each round begins when the cluster has been settled for a while. It causes one or two faults at the same
/// time, and perhaps more as soon as these have ended. One node is never broken during a round. After each fault, clients must succeed again within
/// the promised time, and after each round the cluster must settle again.
/// </summary>
internal sealed class FaultRounds(TestCluster cluster, Recorder recorder, FaultTally tally, Random random)
{
    /// <summary>The number of acknowledged writes that proves that the service has recovered.</summary>
    private const int RecoveryWrites = 5;

    /// <summary>
    /// The possible numbers of faults in a round. The first two faults begin in a settled cluster, and the later ones in a cluster that recovers.
    /// With more than four, less than half of all faults would begin in a settled cluster.
    /// </summary>
    private static readonly int[] Sizes = [3, 4, 4, 4];

    private static readonly TimeSpan SettledFor = TimeSpan.FromSeconds(5);

    /// <summary>Some rounds begin after this longer period, so that the promises for a settled cluster are checked too.</summary>
    private static readonly TimeSpan LongSettledFor = TimeSpan.FromSeconds(12);

    private readonly ClusterWatch watch = new(cluster);
    private volatile Task halt = Task.CompletedTask;

    /// <summary>Runs until all faults were caused or the time is over. The cluster is settled when this method returns.</summary>
    public async Task RunAsync(IEnumerable<Nemesis> nemeses, CancellationToken over)
    {
        var left = new Queue<Nemesis>();
        using var plan = nemeses.GetEnumerator();
        while (!over.IsCancellationRequested)
        {
            while (left.Count < Sizes.Max() && plan.MoveNext())
                left.Enqueue(plan.Current);
            if (left.Count == 0)
                break;
            tally.Healed(await watch.SettledAsync(random.Next(5) == 0 ? LongSettledFor : SettledFor, recorder));
            await StrikeAsync(Next(left));
        }

        await watch.SettledAsync(LongSettledFor, recorder);
    }

    private List<Nemesis> Next(Queue<Nemesis> left)
    {
        var round = new List<Nemesis> { left.Dequeue() };
        var count = Sizes[random.Next(Sizes.Length)];
        while (!round[0].IsOrderly && round.Count < count && left.TryPeek(out var next) && !next.IsOrderly)
            round.Add(left.Dequeue());
        return round;
    }

    private Task StrikeAsync(List<Nemesis> round)
    {
        // Faults of the database run one after the other, because each would end the one before it.
        var first = round.Where(nemesis => nemesis.Halts).ToList();
        var second = new List<Nemesis>();
        foreach (var nemesis in round.Where(nemesis => !nemesis.Halts))
            (second.Count < first.Count ? second : first).Add(nemesis);
        var nodes = cluster.ChooseAtRisk(random);
        return Task.WhenAll(
            StrikeAsync(first, new FaultTarget(cluster, nodes[0], nodes[1], new Random(random.Next()))),
            StrikeAsync(second, new FaultTarget(cluster, nodes[1], nodes[0], new Random(random.Next()))));
    }

    private async Task StrikeAsync(List<Nemesis> nemeses, FaultTarget target)
    {
        foreach (var (index, nemesis) in nemeses.Index())
            await StrikeAsync(nemesis, target, isFirst: index == 0);
    }

    private async Task StrikeAsync(Nemesis nemesis, FaultTarget target, bool isFirst)
    {
        var from = recorder.Now;
        var strike = nemesis.Strike(target);
        if (nemesis.Halts)
            halt = strike;
        await strike;
        var ended = recorder.Now;
        recorder.Note(new Fault(nemesis.Name, from, ended, nemesis.Halts)
        {
            CutOffNode = nemesis.CutsOff ? target.Node.Number : null,
            PausedNode = nemesis.Pauses ? target.Node.Number : null,
        });
        if (nemesis.IsOrderly)
            recorder.Note(new SettledPeriod(from, ended, IsMoving: true));
        tally.Struck(nemesis.Name, isFirst, await RecoverAsync(nemesis.Name));
    }

    /// <summary>
    /// The time until clients succeed again. The time in which a parallel fault stops the database does not count, because no client can succeed
    /// then.
    /// </summary>
    private async Task<TimeSpan> RecoverAsync(string after)
    {
        while (true)
        {
            var halted = halt;
            await halted;
            var (from, written) = (recorder.Now, recorder.Written);
            try
            {
                await Eventually.Async(
                    () => recorder.Written >= written + RecoveryWrites, DeadlineBounds.OfStorm.Recovery, $"no progress after {after}");
                return TimeSpan.FromMicroseconds(recorder.Now - from);
            }
            catch (TimeoutException) when (halt != halted)
            {
                // A parallel fault has stopped the database in the meantime.
            }
        }
    }
}
