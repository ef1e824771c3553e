using System.Diagnostics;
using System.Text.Json;
using Approvals.Client.Transport;

namespace Approvals.Client.Workflows;

/// <summary>
/// Calls the handler of a job, and writes its outcome to the journal. It connects each <see cref="ApprovalJobHandler"/> to the run, even
/// if another handler wraps it.
/// </summary>
internal sealed class HandlerCalls(
    Workflow workflow, RunJournal journal, ApprovalJobs gates, ApprovalDemand demand, ApprovalResults results, ApprovalSubjects subjects,
    CancellationToken stop)
{
    private readonly Lock planning = new();

    public required IReadOnlyDictionary<string, IJobHandler> Handlers { get; init; }

    public required OutputFiles OutputFiles { get; init; }

    public required CheckoutMoves Checkout { get; init; }

    public required RunProgress Progress { get; init; }

    public required bool AskAgain { get; init; }

    /// <inheritdoc cref="ApprovalScope.IsOwn"/>
    public required Func<Guid, bool> IsOwn { get; init; }

    public bool GatesJobs(Job gate) =>
        results.CoveredBy(gate.Id).Count > 0
        || workflow.Jobs.Any(job => !gates.Contains(job) && Requires(job, gate));

    public async Task<JobResult> RunAsync(Job job, Preparation preparation)
    {
        stop.ThrowIfCancellationRequested();
        if (gates.Contains(job) && Checkout.RefusalOf(job) is { } refusal)
            return refusal;
        var requests = preparation.Grants.ToDictionary(grant => grant.Gate.Id, grant => grant.Request, StringComparer.Ordinal);
        demand.Start(job.Id);
        results.Use(job.Id, requests);
        Progress.ReportStart(job);
        if (Checkout.MustRunAgain(job))
            Progress.Say(job, "the checkout has changed, so this job runs again");

        JsonElement? wrapped = null;
        var run = new JobRun(workflow.Id, journal.RunId, job, preparation.Dependencies)
        {
            Reporter = message => Progress.Say(job, message),
            Output = Progress.Receiver,
            Attempt = new CommandAttempt(journal, job, requests),
            AsApproval = (handler, inner) => Open(job, handler, inner),
            OnApproved = gates.IsDirect(job) ? null : output => wrapped = output,
        };
        var result = await HandleAsync(run).ConfigureAwait(false);
        Checkout.AcceptWorkOf(job);
        if (result.Status != JobStatus.Succeeded)
        {
            await run.Attempt.FailAsync(stop).ConfigureAwait(false);
            return result;
        }

        var success = new SuccessRecord(job.Id, result.Output, requests) { WrappedOutput = wrapped };
        // Reading large files takes time, in which the process can be killed.
        journal.Append(success);
        OutputFiles.Record(job, success);
        return result with { WrappedOutput = wrapped };
    }

    /// <summary>
    /// Finds the handler that can check a restored approval, by calling its wrapper. The call is cancelled when it reaches that handler, so
    /// the wrapper does not repeat what it does after an approval.
    /// </summary>
    /// <returns>False if the wrapper did not call an <see cref="ApprovalJobHandler"/>.</returns>
    public async Task<bool> TryFindHandlerAsync(Job gate, IReadOnlyDictionary<string, JobResult> dependencies)
    {
        var (wrapper, run) = (Handlers[gate.Type], new JobRun(workflow.Id, journal.RunId, gate, dependencies));
        using var found = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task call = Task.Run(() => wrapper.RunAsync(run with { AsApproval = Intercept }, found.Token), stop);
        await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
        return gates.HasHandler(run.Job);

        JobRun Intercept(ApprovalJobHandler handler, JobRun _)
        {
            Register(run.Job, handler);
            found.Cancel();
            throw new OperationCanceledException("The journal already has this approval.", found.Token);
        }
    }

    private async Task<JobResult> HandleAsync(JobRun run)
    {
        using var activity = Telemetry.Source.StartActivity("job " + run.Job.Id);
        JobResult result;
        try
        {
            result = await Handlers[run.Job.Type].RunAsync(run, stop).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is not OperationCanceledException || !stop.IsCancellationRequested)
        {
            result = JobResult.Of(failure);
        }

        activity?.SetStatus(result.Status == JobStatus.Succeeded ? ActivityStatusCode.Ok : ActivityStatusCode.Error, result.Reason);
        return result;
    }

    /// <summary>Pins the covered commands, and gives the run its <see cref="JobRun.Scope"/>.</summary>
    /// <param name="job">The job of the workflow. A wrapper may have changed the job in the run.</param>
    private JobRun Open(Job job, ApprovalJobHandler handler, JobRun run)
    {
        Register(job, handler);
        var isFirstRequest = journal.Find(job.Id) is null && subjects.InterruptedUnder(job).Count == 0;
        var commands = subjects.Record(job, run.Dependencies, handler.MaskKey);
        if (commands.Coverage is { } coverage)
            run.Report(coverage);
        if (commands.ChangedFiles.Count > 0)
            run.Report($"changed during this run: {CoveredCommands.NamesOf(commands.ChangedFiles)}");
        var scope = new ApprovalScope(journal.Collector, commands)
        {
            Secret = journal.HasFile ? journal.Secret : DigestKey.Of(handler.MaskKey),
            // A wrapper may act on the approval itself.
            IsCollectedLater = gates.IsDirect(job) && GatesJobs(job),
            EarlierGates = GatesBefore(job),
            IsOwn = IsOwn,
            AskAgain = AskAgain,
            MayBeResumed = journal.MayBeResumed,
            LastRequest = run.Job.Id == job.Id && journal.Current.Requests.TryGetValue(job.Id, out var last) ? last : null,
            OnRequest = (id, group) => journal.Append(new RequestRecord(job.Id, id, group)),
            FindContinued = group => GateOrder.FindContinued(journal.Current, job.Id, group),
            MayHaveEarlierRequest = journal.IsOfEarlierVersion && isFirstRequest && commands.ChangedFiles.Count == 0,
        };
        return run with { Scope = scope, Unneeded = demand.Unneeded(job.Id) };
    }

    private IEnumerable<Job> GatesBefore(Job gate)
    {
        var gated = workflow.Jobs.Where(job => !gates.Contains(job) && Requires(job, gate)).DefaultIfEmpty(gate).ToList();
        foreach (var earlier in workflow.InOrder().TakeWhile(job => job.Id != gate.Id).Where(gates.Contains))
        {
            if (gated.TrueForAll(job => Requires(job, earlier)))
                yield return earlier;
        }
    }

    private bool Requires(Job job, Job gate) => demand.RequiredBy(job.Id).Contains(gate.Id, StringComparer.Ordinal);

    private void Register(Job job, ApprovalJobHandler handler)
    {
        if (gates.IsDirect(job))
            return;
        lock (planning)
        {
            var isKnown = gates.Contains(job);
            gates.AddWrapped(job, handler);
            if (isKnown)
                return;
            results.Plan(workflow, gates.Contains);
            demand.Plan(gates.Contains);
        }
    }
}
