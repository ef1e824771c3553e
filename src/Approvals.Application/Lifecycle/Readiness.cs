using Approvals.Application.Journal;
using Approvals.Application.Reading;

namespace Approvals.Application.Lifecycle;

/// <summary>
/// Says whether this node should get requests: the schema is prepared, the node is warm, the database answers, and the node is not leaving.
/// </summary>
public sealed class Readiness(
    IApprovalReader reader, DrainState drain, TimeLimits? timeLimits = null, IDatabaseProbe? probe = null, SchemaGate? gate = null)
{
    /// <summary>Short, so that a probe gets the answer "not ready" before its own timeout.</summary>
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(2);

    private readonly SchemaGate schema = gate ?? new();
    private readonly TaskCompletionSource warm = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public bool SchemaPrepared => schema.IsOpen;

    public Task WhenSchemaPrepared => schema.WhenOpen;

    /// <summary>A sentence about the step that the preparation has reached. Anyone can read it, so it must never quote an error.</summary>
    public string Progress { get; set; } = "";

    public void MarkSchemaPrepared() => schema.Open();

    public Task WhenWarm => warm.Task;

    public void MarkWarm() => warm.TrySetResult();

    public async Task<ReadinessReport> CheckAsync(CancellationToken cancellationToken)
    {
        var isPrepared = SchemaPrepared;
        var answers = isPrepared
            ? await AnswersAsync(reader.PingAsync, cancellationToken)
            : probe is not null && await AnswersAsync(probe.PingAsync, cancellationToken);
        return new(isPrepared, answers, warm.Task.IsCompleted, drain.IsDraining);
    }

    private async Task<bool> AnswersAsync(Func<CancellationToken, Task> ping, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter((timeLimits ?? TimeLimits.Standard).Scale(PingTimeout));
        try
        {
            // WaitAsync is needed too, because a database driver that ignores its token must not block the probe.
            await ping(limit.Token).WaitAsync(limit.Token);
            return true;
        }
        catch (JournalOverloadedException)
        {
            // The database is busy. That is no reason to send all requests to the other nodes too.
            return true;
        }
        catch (Exception)
        {
            return false;
        }
    }
}

public sealed record ReadinessReport(bool Schema, bool Database, bool Warm, bool Draining)
{
    public bool IsReady => Schema && Database && Warm && !Draining;
}
