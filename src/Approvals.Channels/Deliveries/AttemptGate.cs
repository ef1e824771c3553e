namespace Approvals.Channels.Deliveries;

/// <summary>
/// Admits the attempts of all channels of a node, so that a suspect can run alone. Suspects take turns. The suspect whose turn it is closes the gate and waits
/// for the running attempts to end. Afterwards the gate stays open for at least as long as it was closed, so that suspects cannot starve other deliveries.
/// </summary>
/// <param name="lease">An attempt that is older than its lease is stuck, so no suspect waits for it.</param>
internal sealed class AttemptGate(TimeProvider time, TimeSpan lease)
{
    private readonly Lock state = new();
    private readonly HashSet<Pass> running = [];
    private readonly TaskCompletionSource stopping = NewSignal();
    private Pass? turn;
    private Closure? closure;
    private (long Since, TimeSpan Duration) rest = (time.GetTimestamp(), TimeSpan.Zero);

    /// <summary>Completes when the gate is open.</summary>
    public Task Opened => Volatile.Read(ref closure)?.Opened.Task ?? Task.CompletedTask;

    /// <summary>Completes when the node begins to shut down. From then on, the end of the process is not a crash.</summary>
    public Task Stopping => stopping.Task;

    public void Stop() => stopping.TrySetResult();

    /// <returns>Null while the gate is closed, and for a suspect that cannot have the turn.</returns>
    public Pass? TryEnter(bool isSuspect)
    {
        lock (state)
        {
            var pass = new Pass(this, time.GetTimestamp());
            if (closure is not null || isSuspect && !TryTakeTurn(pass))
                return null;
            running.Add(pass);
            return pass;
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private bool TryTakeTurn(Pass pass)
    {
        lock (state)
        {
            if (turn is null && !Stopping.IsCompleted && time.GetElapsedTime(rest.Since) >= rest.Duration)
                turn = pass;
            return turn == pass;
        }
    }

    private async Task<bool> TryRunAloneAsync(Pass pass, TimeSpan patience)
    {
        Task drained;
        TimeSpan wait;
        lock (state)
        {
            running.RemoveWhere(other => other != pass && time.GetElapsedTime(other.EnteredAt) > lease);
            wait = patience - running.Where(other => other != pass).Select(other => time.GetElapsedTime(other.EnteredAt)).DefaultIfEmpty().Max();
            if (turn != pass || wait <= TimeSpan.Zero)
                return false;
            closure = new Closure(time.GetTimestamp(), NewSignal(), NewSignal());
            drained = closure.Drained.Task;
            SignalIfDrained();
        }

        Task waiting = Task.WhenAny(drained, Stopping).WaitAsync(wait, time);
        await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (state)
        {
            if (turn != pass)
                return false;
            if (!drained.IsCompleted)
                Open();
            return closure is not null;
        }
    }

    private void EndTurn(Pass pass)
    {
        lock (state)
        {
            if (turn != pass)
                return;
            Open();
            turn = null;
        }
    }

    private void Leave(Pass pass)
    {
        lock (state)
        {
            EndTurn(pass);
            running.Remove(pass);
            SignalIfDrained();
        }
    }

    private void Open()
    {
        if (closure is not { } ended)
            return;
        rest = (time.GetTimestamp(), time.GetElapsedTime(ended.Since));
        closure = null;
        ended.Opened.SetResult();
    }

    private void SignalIfDrained()
    {
        if (closure is not null && running.All(pass => pass == turn))
            closure.Drained.TrySetResult();
    }

    /// <summary>The permission for one attempt. Dispose it when the outcome is written.</summary>
    internal sealed class Pass(AttemptGate gate, long enteredAt) : IDisposable
    {
        public long EnteredAt => enteredAt;

        /// <returns>True if this attempt has the turn.</returns>
        public bool TryTakeTurn() => gate.TryTakeTurn(this);

        /// <summary>Closes the gate and waits for the other attempts to end. This attempt must have the turn.</summary>
        /// <param name="patience">How long another attempt may take, measured from its start.</param>
        /// <returns>False if another attempt takes longer; then the gate is open.</returns>
        public Task<bool> TryRunAloneAsync(TimeSpan patience) => gate.TryRunAloneAsync(this, patience);

        /// <summary>Opens the gate and passes the turn on, while this attempt continues.</summary>
        public void EndTurn() => gate.EndTurn(this);

        public void Dispose() => gate.Leave(this);
    }

    private sealed record Closure(long Since, TaskCompletionSource Drained, TaskCompletionSource Opened);
}
