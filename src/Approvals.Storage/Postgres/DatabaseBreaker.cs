using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Npgsql;
using Polly;
using Polly.CircuitBreaker;

namespace Approvals.Storage.Postgres;

/// <summary>
/// A circuit breaker. While the database does not answer, calls fail at once instead of each waiting for a timeout. Once a second one call is let
/// through to test whether the database answers again. Writes, checks and reads have separate breakers: a full disk stops only writes, and a standby that
/// is away stops only writes and checks.
/// </summary>
internal sealed class DatabaseBreaker : IDisposable
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly CircuitBreakerStateProvider state = new();
    private readonly RefusingGauge gauge;
    private readonly ResiliencePipeline pipeline;
    private readonly TimeProvider time;
    private readonly string name;
    private readonly Action<Exception?>? onOutage;
    private long answers;

    /// <summary>The cause of the latest failure, which the calls that are not sent report too.</summary>
    private volatile bool cannotWrite;

    /// <param name="name">The kind of calls, for log messages and errors: "writes", "checks" or "reads".</param>
    /// <param name="onOutage">Receives the failure when the breaker opens or the server cannot be reached.</param>
    public DatabaseBreaker(string name, TimeProvider time, Action<Exception?>? onOutage = null)
    {
        (this.name, this.time, this.onOutage) = (name, time, onOutage);
        // Polly measures the pause with the wall clock.
        pipeline = new ResiliencePipelineBuilder { TimeProvider = new SteadyTime(time) }.AddCircuitBreaker(new CircuitBreakerStrategyOptions
        {
            FailureRatio = 0.8,
            // The minimum that Polly allows. Calls fail together when the database stops, so under load this number is reached at once.
            MinimumThroughput = 2,
            SamplingDuration = Window,
            BreakDuration = Pause,
            StateProvider = state,
            // A call that learns nothing about the server gets here only when it was to test an open breaker, which then stays open.
            ShouldHandle = call => ValueTask.FromResult(RecordOutcome(call.Outcome.Exception, call.Context.CancellationToken)),
            OnOpened = opened =>
            {
                onOutage?.Invoke(opened.Outcome.Exception);
                return default;
            },
        }).Build();
        gauge = new RefusingGauge(name, () => state.CircuitState != CircuitState.Closed);
    }

    public bool IsOpen => state.CircuitState is CircuitState.Open or CircuitState.Isolated;

    /// <summary>
    /// Tells the breaker that the database has answered a call of the service's own, which did not go through it. This closes an open breaker after its
    /// pause. Otherwise the breaker of a node without requests would stay open, because only a request would test whether the database answers again.
    /// </summary>
    public Task RecordAnswerAsync() => IsOpen ? CountAsync(Outcome.FromResult(true)) : Task.CompletedTask;

    /// <exception cref="JournalUnavailableException">The database did not answer, or the breaker did not let the call through.</exception>
    public Task<T> RunAsync<TState, T>(Func<TState, CancellationToken, Task<T>> call, TState argument, CancellationToken cancellationToken) =>
        state.CircuitState == CircuitState.Closed ? RunCountedAsync(call, argument, cancellationToken) : RunIfLetThroughAsync(call, argument, cancellationToken);

    private async Task<T> RunIfLetThroughAsync<TState, T>(Func<TState, CancellationToken, Task<T>> call, TState argument, CancellationToken cancellationToken)
    {
        try
        {
            return await pipeline.ExecuteAsync(static (work, token) => new ValueTask<T>(work.call(work.argument, token)), (call, argument), cancellationToken);
        }
        catch (BrokenCircuitException refused)
        {
            var cause = cannotWrite ? DatabaseOutage.CannotWrite : $"{DatabaseOutage.NotResponding} to {name}";
            throw new JournalUnavailableException($"{cause}, so this call was not sent.", refused) { CannotWrite = cannotWrite };
        }
    }

    /// <returns>True if the outcome counts as a failure.</returns>
    private bool RecordOutcome(Exception? failure, CancellationToken cancellationToken)
    {
        if (!IsNoAnswer(failure))
            return IsUnanswered(failure, cancellationToken);
        cannotWrite = failure is JournalUnavailableException { CannotWrite: true };
        return true;
    }

    /// <summary>
    /// A caller that found no free connection, or that cancelled before the answer, has learned nothing about the server. So this outcome counts
    /// neither as a failure nor as an answer: many of them would hide that the other callers get no answer.
    /// </summary>
    private async Task<T> RunCountedAsync<TState, T>(Func<TState, CancellationToken, Task<T>> call, TState argument, CancellationToken cancellationToken)
    {
        var (before, began) = (Volatile.Read(ref answers), time.GetTimestamp());
        try
        {
            var answer = await call(argument, cancellationToken);
            Interlocked.Increment(ref answers);
            await CountAsync(Outcome.FromResult(true));
            return answer;
        }
        catch (Exception failure) when (IsNoAnswer(failure) || !IsUnanswered(failure, cancellationToken))
        {
            if (IsUnreachable(failure))
                onOutage?.Invoke(failure);
            await CountAsync(Outcome.FromException<bool>(failure));
            if (!IsNoAnswer(failure))
                Interlocked.Increment(ref answers);
            else if (Volatile.Read(ref answers) == before && time.GetElapsedTime(began) >= Window)
                // A single caller fails only once in a whole timeout, which is longer than the window. So such a failure counts twice when nobody was
                // answered meanwhile. A failure that comes at once, such as a broken connection, counts once, because another one can follow within
                // the window.
                await CountAsync(Outcome.FromException<bool>(failure));
            throw;
        }
    }

    private static bool IsUnanswered(Exception? failure, CancellationToken cancellationToken) =>
        failure is JournalOverloadedException { IsLocked: false } || failure is OperationCanceledException && cancellationToken.IsCancellationRequested;

    private async Task CountAsync(Outcome<bool> outcome)
    {
        var context = ResilienceContextPool.Shared.Get(CancellationToken.None);
        await pipeline.ExecuteOutcomeAsync(static (_, outcome) => ValueTask.FromResult(outcome), context, outcome);
        ResilienceContextPool.Shared.Return(context);
    }

    public void Dispose() => gauge.Dispose();

    /// <summary>True if the connection failed, rather than one statement.</summary>
    public static bool IsUnreachable(Exception fault) =>
        IsNoAnswer(fault) && (fault.InnerException is not PostgresException refused || PostgresErrors.IsSessionEnd(refused));

    /// <summary>
    /// A server that rejects an entry, or cancels a statement that took too long, does answer. An entry that waited too long behind a batch without
    /// an answer counts as a failure too: while the server hangs only one batch is in progress, and alone it would never fail often enough.
    /// </summary>
    public static bool IsNoAnswer(Exception? fault) => fault switch
    {
        JournalUnavailableException { InnerException: { } reason } =>
            PostgresErrors.IsUnavailable(reason) && reason is not PostgresException { SqlState: PostgresErrorCodes.QueryCanceled },
        JournalOverloadedException { InnerException: TimeoutException } => true,
        _ => false,
    };
}
