using System.Text.Json;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;
using Approvals.Client.Json;

namespace Approvals.Client.Workflows;

/// <summary>
/// Creates an approval and waits for its decision. The job succeeds when the request is approved and fails otherwise. The create request carries the
/// idempotency key of the job, so a restarted process resumes a pending or unused approval. An expired or used approval is requested
/// again. When the run is cancelled, the approval stays pending. When no job can use the approval any more, the request is cancelled.
/// The <c>contextFrom</c> field adds outputs of the job's dependencies to the context, as in <c>{"digest": "/build/digest"}</c>.
/// </summary>
/// <param name="client">The client that creates the approval.</param>
public sealed class ApprovalJobHandler(ApprovalsClient client) : IJobHandler
{
    /// <summary>The user who started the run, as <c>user:NAME</c>. That user cannot vote, even if a job names another initiator.</summary>
    public string? Initiator { get; init; }

    /// <summary>Whether the run is an intended return to an older commit. It applies to every job in a concurrency group.</summary>
    public bool Rollback { get; init; }

    internal RunFacts Facts { get => field ??= client.Facts.ForWorkflow(Initiator); init; }

    /// <summary>If set, pending requests are cancelled with this job or with the run. Otherwise they stay resumable.</summary>
    internal CiJob? CiJob { get; init; }

    /// <summary>If set, it receives the lines about outages, which concern all jobs, instead of a job's progress.</summary>
    internal Action<string>? OnOutage { get; init; }

    /// <summary>A token that stays the same, and so can key the digests in a request; null if there is none.</summary>
    internal string? MaskKey { get => field ?? client.MaskKey; init; }

    private HttpGateServer Server => field ??= client.GateServer with { WithdrawalReason = WithdrawalReasons.UnneededByWorkflow };

    /// <summary>Checks the settings of the job as far as this is possible without the service.</summary>
    /// <param name="job">The job; its <see cref="Job.Config"/> is the body of the create request, with the fields of <see cref="CreateApproval"/>.</param>
    /// <returns>A sentence for each field that is wrong.</returns>
    public IEnumerable<string> Validate(Job job) => ApprovalConfig.FindErrors(job.Config).Concat(ContextReferences.FindErrors(job));

    /// <summary>Creates the approval of the job, or finds the one that an earlier process created, and waits for its decision.</summary>
    /// <param name="run">The job; see <see cref="Validate"/>.</param>
    /// <param name="cancellationToken">Ends the wait; the approval stays pending.</param>
    /// <returns>Success or failure, with an <see cref="ApprovalOutput"/>.</returns>
    /// <exception cref="ApprovalsException">The service refuses the request.</exception>
    public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
    {
        run = run.AsApproval?.Invoke(this, run) ?? run;
        var config = run.Job.Config.Deserialize(ClientJson.Default.CreateApproval) ?? throw new JsonException("An approval job requires 'config'.");
        var request = config with { WorkflowId = config.WorkflowId ?? run.WorkflowId, JobId = config.JobId ?? run.Job.Id };
        request = GateOrder.Place(request, run);
        if (Rollback && config.NamesGroup)
            request.Rollback = true;
        if (ContextReferences.FindMissing(run.Job, run.Dependencies) is { } missing)
            return JobResult.Failure(missing);
        var key = run.IdempotencyKey;
        var values = ContextReferences.ValuesOf(run.Job, run.Dependencies);
        if (values is { } referenced)
        {
            // Other values get another key, and so another request. That request supersedes a pending one for the earlier values.
            key += $"-{CanonicalJson.Hash(referenced)}";
            request.Context = ContextReferences.Merge(request.Context, referenced);
            // The server recognizes a job key, and does not order the runs that share it.
            if (!request.NamesGroup)
                request.Concurrency = run.IdempotencyKey;
        }

        // The job key is not a concurrency group of the workflow's author.
        var requests = new JobRequests(client, run, request, key, Facts) { HasSource = config.NamesGroup };
        var result = await AskAsync(requests, run, cancellationToken).ConfigureAwait(false);
        if (result.Status != JobStatus.Succeeded)
            return result;
        var output = ToJson(ApprovalOutput.Of(result) with { Context = values, CommandsHash = run.Scope?.Commands.Hash });
        run.OnApproved?.Invoke(output);
        return JobResult.Success(output);
    }

    /// <summary>Reports a result, unless the attempt already has one.</summary>
    /// <exception cref="ApprovalsException">The result could not be reported.</exception>
    internal async Task ReportAsync(Guid id, ResultReport report, ResultDelivery delivery, CancellationToken cancellationToken)
    {
        try
        {
            await Server.ReportAsync(id, report, delivery, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException reported) when (reported.Code == ErrorCodes.AlreadyReported)
        {
            // An earlier process of this run has reported the attempt.
        }
    }

    /// <returns>Null if the result is still valid. Otherwise, a failure with <see cref="JobResult.ErrorCode"/>.</returns>
    internal Task<JobResult?> CheckAsync(JobResult result, CancellationToken cancellationToken) =>
        FindFailureAsync(Server.CheckAsync(ApprovalOutput.Of(result).ApprovalId, cancellationToken));

    /// <summary>Like <see cref="CheckAsync"/>, but also takes the result for the run with this key.</summary>
    internal Task<JobResult?> StartAsync(JobResult result, string runKey, CancellationToken cancellationToken) =>
        FindFailureAsync(Server.StartAsync(ApprovalOutput.Of(result).ApprovalId, runKey, reportsResult: true, cancellationToken));

    /// <summary>Also checks whether a used approval is superseded, which only a repeated start shows.</summary>
    internal Task<JobResult?> CheckOrderAsync(JobResult result, string runKey, CancellationToken cancellationToken)
    {
        return FindFailureAsync(AttemptAsync(ApprovalOutput.Of(result).ApprovalId));

        async Task<Approval> AttemptAsync(Guid id)
        {
            var approval = await client.GetAsync(id, cancellationToken).ConfigureAwait(false);
            return approval is { CollectedAt: not null, HasGroup: true }
                ? await Server.StartAsync(id, runKey, reportsResult: false, cancellationToken).ConfigureAwait(false)
                : await Server.CheckAsync(id, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Creates the state of the waits that one job needs for one request.</summary>
    internal GatePause CreatePause(Action<string> report) =>
        new(Server, new GateLog(client.PageOf, new Lines(report, OnOutage)));

    /// <summary>Waits after a failure with a <see cref="JobResult.Obstacle"/>. A check or a start must follow.</summary>
    /// <returns>Null unless the wait failed.</returns>
    internal async Task<JobResult?> WaitAsync(GatePause pause, Guid id, ApprovalsException obstacle, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, CiJob?.Cancelled ?? CancellationToken.None);
        try
        {
            await pause.WaitAsync(id, obstacle, limit: null, stop.Token).ConfigureAwait(false);
            CiJob?.Check();
            stop.Token.ThrowIfCancellationRequested();
            return null;
        }
        catch (ApprovalsException refusal)
        {
            return JobResult.Of(refusal);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return JobResult.Failure("The CI job was cancelled.");
        }
    }

    private async Task<JobResult> AskAsync(JobRequests requests, JobRun run, CancellationToken cancellationToken)
    {
        var jobCancelled = CiJob?.Cancelled ?? CancellationToken.None;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, jobCancelled, run.Unneeded);
        var caller = new JobGate(run, requests, CiJob, OnOutage) { RunKey = run.Scope?.Collector ?? GateCaller.NewRunKey() };
        var end = await new Gate(Server, caller, TimeProvider.System).RunAsync(id: null, stop.Token).ConfigureAwait(false);
        if (end.Failure is OperationCanceledException && stop.IsCancellationRequested)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return jobCancelled.IsCancellationRequested
                ? JobResult.Failure("The CI job was cancelled.")
                : new JobResult(JobStatus.Skipped, WithdrawalReasons.UnneededByWorkflow);
        }

        if (end.Failure is ApprovalsException refusal && caller.IsConfirming)
            return ResultOfRefusal(refusal, end.Renewals, run);
        var decided = end.RequestOrFailure();
        return end.Ending == GateEnding.Passed
            ? JobResult.Success(OutputOf(decided))
            : JobResult.Failure(ApprovalCheck.DescribeDecision(decided), OutputOf(decided));
    }

    private static JobResult ResultOfRefusal(ApprovalsException refusal, int renewals, JobRun run)
    {
        if (refusal.Problem?.Approval is { } read && IsSupersededByOwnRun(read, run))
            return JobResult.Success(OutputOf(read));
        var failure = FailureOf(refusal);
        if (refusal.Code != ErrorCodes.Expired)
            return failure;
        return failure with { Reason = $"{failure.Reason} It expired before use {renewals + 1} times. Increase validForMs." };
    }

    /// <summary>A check cannot know that the newer request belongs to the same run. The start before each job does.</summary>
    private static bool IsSupersededByOwnRun(Approval approval, JobRun run) =>
        approval.IsSuperseded && run.Scope is { IsCollectedLater: true, IsOwn: { } isOwn } && isOwn(approval.SupersededBy!.Value);

    private static async Task<JobResult?> FindFailureAsync(Task<Approval> attempt)
    {
        try
        {
            await attempt.ConfigureAwait(false);
            return null;
        }
        catch (ApprovalsException refusal)
        {
            return FailureOf(refusal);
        }
    }

    private static JobResult FailureOf(ApprovalsException refusal)
    {
        var failure = JobResult.Of(refusal);
        if (refusal.Problem?.Approval is { Decision: not null } decided)
            return failure with { Output = OutputOf(decided) };
        if (refusal.Code is ErrorCodes.Erased or ErrorCodes.Superseded)
            return failure;
        return failure with { Reason = $"The approval could not be checked: {failure.Reason}" };
    }

    private static JsonElement OutputOf(Approval decided) => ToJson(ApprovalOutput.From(decided));

    private static JsonElement ToJson(ApprovalOutput output) =>
        JsonSerializer.SerializeToElement(output, WorkflowJson.Default.ApprovalOutput);

    private sealed class Lines(Action<string> report, Action<string>? onOutage) : GateOutput
    {
        public override void Log(string line) => report(line);

        public override void LogOutage(string line) => (onOutage ?? report)(line);
    }
}
