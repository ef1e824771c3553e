using Approvals.Application.Deliveries;
using Approvals.Application.Journal;

namespace Approvals.Channels.Deliveries;

/// <summary>
/// Runs the attempt of a message that may crash the node. A crash is counted exactly while the database marks the message as running alone. The mark is
/// therefore written after the other attempts have ended, and removed before they may start again.
/// </summary>
internal sealed class SuspectAttempt(PoolServices services, LeaseTerms terms, AttemptGate.Pass pass, IReadOnlyList<LeasedDelivery> deliveries)
{
    /// <summary>
    /// For <see cref="Isolation.Brief"/>: how long the suspect waits for another attempt, and how long it runs alone. Rendering takes much less time, so an attempt
    /// that takes longer is most likely waiting for its receiver.
    /// </summary>
    public static readonly TimeSpan BriefLimit = TimeSpan.FromSeconds(2);

    private readonly TimeSpan briefLimit = services.TimeLimits.Scale(BriefLimit);
    private readonly bool isBrief = deliveries.Max(services.Crashes.IsolationOf) == Isolation.Brief;

    /// <summary>The deliveries of the message, with their renewed leases.</summary>
    public IReadOnlyList<LeasedDelivery> Deliveries { get; private set; } = deliveries;

    /// <summary>Waits until the message can run alone, if that is possible in time, and records whether it does.</summary>
    /// <returns>Whether the message runs alone; null if it must be postponed.</returns>
    public async Task<bool?> PrepareAsync(IChannel channel)
    {
        if (Deliveries.Any(delivery => delivery.Evidence.IsAloneElsewhere || services.Crashes.MustFail(delivery)) || !pass.TryTakeTurn())
            return null;
        var isAlone = await pass.TryRunAloneAsync(isBrief ? briefLimit : terms.Lease);
        if (services.Gate.Stopping.IsCompleted || !isAlone && !isBrief)
            return null;
        var crashes = Deliveries.Max(services.Crashes.CrashesOf);
        // The approval and its other deliveries may have changed during the wait.
        return await TryMarkAsync(isAlone ? crashes + 1 : null) && Deliveries.Max(services.Crashes.CrashesOf) == crashes
            && Deliveries.All(delivery => !delivery.Evidence.IsAloneElsewhere && services.Rules.OutcomeWithoutSending(delivery, channel) is null)
            ? isAlone
            : null;
    }

    /// <summary>Runs the attempt. If it takes too long, or the node shuts down, the attempt continues as an ordinary one.</summary>
    /// <param name="isAlone">The result of <see cref="PrepareAsync"/>.</param>
    /// <param name="longest">The longest duration of an attempt.</param>
    public async Task<T> RunAsync<T>(Func<Task<T>> attempt, bool isAlone, TimeSpan longest)
    {
        using var limit = new CancellationTokenSource(isBrief && briefLimit < longest ? briefLimit : longest, services.Time);
        // The attempt gets its own thread, because the limit must also apply to a renderer that never returns.
        var running = Task.Run(attempt, CancellationToken.None);
        Task waiting = Task.WhenAny(running, services.Gate.Stopping).WaitAsync(limit.Token);
        await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // If the mark cannot be removed, the gate stays closed until the outcome removes it.
        if (!running.IsCompleted && (!isAlone || await TryMarkAsync(presumedCrashes: null)))
            pass.EndTurn();
        return await running;
    }

    /// <returns>False if the database did not answer or a lease was lost.</returns>
    private async Task<bool> TryMarkAsync(int? presumedCrashes)
    {
        try
        {
            var marked = await services.Queue.MarkAloneAsync([.. Deliveries.Select(delivery => delivery.Id)], presumedCrashes, terms, CancellationToken.None);
            Deliveries = [.. Deliveries.Select(delivery => marked.FirstOrDefault(renewed => renewed.Id == delivery.Id) ?? delivery)];
            return marked.Count == Deliveries.Count;
        }
        catch (JournalException)
        {
            return false;
        }
    }
}
