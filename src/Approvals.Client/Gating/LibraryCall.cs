using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client.Gating;

/// <summary>A call of <c>RunAsync</c>, <c>AskAsync</c> or <c>StartAsync</c>.</summary>
internal sealed class LibraryCall(HttpGateServer server, GateOptions options) : GateCaller
{
    /// <summary>With the default delays, these attempts take 30 to 60 seconds: a server can restart, and a wrong URL still fails.</summary>
    private const int CreateAttempts = 12;

    private readonly List<string> notes = [];
    private bool hasDiscarded;

    public override GateOptions Options => options;

    /// <summary>The request to make; null if the call starts an existing request.</summary>
    public CreateApproval? Request { get; init; }

    public string? Key { get; init; }

    /// <summary>The request that the lines in the log are about; empty before it exists.</summary>
    public Guid Id { get; set; }

    public Func<Approval, CancellationToken, Task<object?>>? Action { get; init; }

    private ApprovalsClientOptions Settings => server.Pacing;

    public override Task<Approval> AskAsync(string keySuffix, CancellationToken cancellationToken)
    {
        var patient = new Repeater(server.Exchange, Settings with { MaxAttempts = Math.Max(Settings.MaxAttempts, CreateAttempts) })
        {
            OnFirstRetry = failure => Settings.OnWait?.Invoke(WaitLines.Outage(failure.Message)),
        };
        notes.Clear();
        return server.Client.Facts.CreateAsync(
            Request!, Key + keySuffix, new RequestSender(patient, SendAsync, notes.Add), cancellationToken);

        Task<Approval> SendAsync(CreateApproval body, string key) =>
            ApprovalsClient.CreateUntilCollectedAsync(patient, body, key, continued: null, cancellationToken);
    }

    /// <summary>A timeout is nobody's answer, so a restart asks again. In a concurrency group, that could replace a newer run.</summary>
    public override bool IsStale(Approval decided, bool wasPending)
    {
        var hasTimedOut = decided is { Status: ApprovalStatus.Rejected, Decision.Cause: DecisionCauses.Timeout };
        return hasTimedOut && !wasPending && !hasDiscarded && !decided.HasGroup;
    }

    public override void Adopt(Approval request, CancellationToken cancellationToken) => Id = request.Id;

    public override Task DescribeAsync(Approval request)
    {
        notes.ForEach(note => Log(LogText.Line(note)));
        if (request.IsWaiting)
            Settings.OnAsked?.Invoke(request, new Uri(server.PageOf(request.Id)));
        return Task.CompletedTask;
    }

    public override Task VerifyAsync(GateState state, CancellationToken cancellationToken)
    {
        if (Request is not null)
            server.Client.Facts.EnsureUnmoved(Request, state.Request!);
        return Task.CompletedTask;
    }

    public override Task PrepareAsync(Approval started, CancellationToken cancellationToken)
    {
        Settings.Logger?.Started(started.Id);
        return Task.CompletedTask;
    }

    public override Task<ResultReport> ActAsync(Approval started, CancellationToken cancellationToken) =>
        ApprovedAction.RunAsync(started, Action!, cancellationToken);

    public override void Observe(GateState state) => hasDiscarded |= state.Step == GateStep.Discard;

    public override void Log(string line)
    {
        Settings.Logger?.Waiting(Id, line);
        Settings.OnWait?.Invoke(line);
    }

    public override void LogLink(string awaited, string page)
    {
        Settings.Logger?.Asked(Id, awaited, page);
        Settings.OnWait?.Invoke(WaitLines.Link(awaited, page));
    }

    public override void Warn(string line)
    {
        Settings.Logger?.ReportFailed(Id, line);
        Settings.OnWait?.Invoke(line);
    }
}
