using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Common.Text;
using Spectre.Console;
using Duration = Approvals.Cli.Arguments.Duration;

namespace Approvals.Cli.Commands;

/// <summary>Waits for the decision about an approval, prints it, and turns it into an exit code.</summary>
/// <param name="limit">The longest time to wait; null: as long as it takes.</param>
/// <param name="cancelsOnExit">Whether a request that is not decided when the wait ends is withdrawn.</param>
/// <param name="audience">For whom an approval is exchanged for a token, which is then printed alone; null: it is not exchanged.</param>
internal sealed class DecisionWait(Session session, ApprovalsClient client, TimeSpan? limit, bool cancelsOnExit = false, string? audience = null)
{
    /// <summary>The longest time that a timer of the runtime takes is a little more.</summary>
    private static readonly TimeSpan LongestTimer = TimeSpan.FromDays(49);

    /// <summary>CI systems kill a command some seconds after they have asked it to end.</summary>
    public static readonly TimeSpan LongestExit = TimeSpan.FromSeconds(5);

    private readonly long startedAt = TimeProvider.System.GetTimestamp();

    /// <summary>Whether the caller starts the action next. The start is then the only check of the approval.</summary>
    public bool IsFollowedByStart { get; init; }

    /// <summary>Whether the requester acts after this command. The check is then a start that leaves the approval unused.</summary>
    public bool RecordsStart { get; init; }

    /// <summary>What remains of the limit; null if there is none.</summary>
    public TimeSpan? TimeLeft
    {
        get
        {
            if (limit is not { } total || total >= LongestTimer)
                return null;
            var remaining = total - TimeProvider.System.GetElapsedTime(startedAt);
            return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
        }
    }

    /// <summary>Whether a signal withdraws the request, even without <c>--cancel-on-exit</c>.</summary>
    public bool CancelsOnSignal { get; init; }

    /// <summary>The sentence that says how to resume an abandoned wait; null for <c>approvals wait</c>.</summary>
    public string? HowToResume { get; init; }

    public static Option<TimeSpan?> LimitOption() =>
        Duration.Option("--wait-for", "The maximum time to wait. If there is no decision by then, the command exits with 13.");

    /// <summary>The exit code for an approval that was read earlier. It is 0 only if the approval passes the check now.</summary>
    public static async Task<int> CodeAsync(ApprovalsClient client, Approval approval, CancellationToken cancellationToken) =>
        ExitCodes.Of(approval.Status == ApprovalStatus.Approved
            ? await CurrentAsync(client.EnsureApprovedAsync(approval.Id, cancellationToken))
            : approval);

    /// <param name="approval">The approval as it was read or created.</param>
    /// <returns>
    /// The approval when the wait ended, and the exit code. The code is 0 only if the check has just passed, or a start follows.
    /// </returns>
    public async Task<(Approval Approval, int Code)> DecideAsync(Approval approval, CancellationToken cancellationToken)
    {
        await RequestCreation.NoteGoingBackAsync(session.Terminal, client, approval, cancellationToken);
        approval = await WaitAndCheckAsync(approval, cancellationToken);
        var isWithdrawn = approval.Status == ApprovalStatus.Pending && cancelsOnExit;
        if (isWithdrawn)
            approval = await WithdrawAsync(approval);
        // It can have been approved at the last moment before the withdrawal.
        if (isWithdrawn && approval.Status == ApprovalStatus.Approved)
            approval = await CheckAsync(approval.Id, cancellationToken);
        var code = isWithdrawn && approval.Status == ApprovalStatus.Cancelled ? ExitCodes.Pending : ExitCodes.Of(approval);

        // Whoever stops the command does not want what would follow an approval, even if it was there at that moment.
        cancellationToken.ThrowIfCancellationRequested();
        return (approval, code);
    }

    /// <param name="initial">The approval as it was read or created.</param>
    public async Task<int> RunAsync(ParseResult parsed, Approval initial, CancellationToken cancellationToken)
    {
        var (approval, code) = await DecideAsync(initial, cancellationToken);
        if (code == ExitCodes.Expired)
            session.Terminal.Tell(ExplainLapse(approval));
        // The wait has already printed the comments.
        var shown = initial.Status == ApprovalStatus.Pending ? approval with { Comments = [] } : approval;
        var view = ApprovalView.Details(shown, session.PageOf(approval.Id));
        if (audience is null)
            session.Print(parsed, view);
        else
            session.Terminal.Tell(view);
        if (audience is not null && code == ExitCodes.Ok)
            session.Print(parsed, (await RedeemAsync(approval.Id, audience, cancellationToken)).Token);
        return code;
    }

    private Task<ApprovalToken> RedeemAsync(Guid id, string tokenAudience, CancellationToken cancellationToken) => client.Starts.RunAsync(
        id, () => client.TryRedeemAsync(id, tokenAudience, context: null, cancellationToken), Report, TimeLeft, cancellationToken);

    private void Report(string line) => session.Terminal.Tell(HiddenCharacters.MarkLine(line));

    private async Task<Approval> CheckAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            if (RecordsStart)
                return await CurrentAsync(client.Starts.TryStartWithoutClaimAsync(id, reportsResult: false, cancellationToken));
        }
        catch (ApprovalsException lapsed) when (lapsed.Code is ErrorCodes.Expired or ErrorCodes.Revoked or ErrorCodes.Erased)
        {
            // These refusals can omit the approval. They are permanent, so the read reports the same.
        }
        catch (ApprovalsException other) when (other.Code == ErrorCodes.Forbidden)
        {
            // Only the requester can start. Anyone else only checks.
        }

        return await CurrentAsync(client.EnsureApprovedAsync(id, cancellationToken));
    }

    /// <returns>The current approval, even if it did not pass the check.</returns>
    private static async Task<Approval> CurrentAsync(Task<Approval> check)
    {
        try
        {
            return await check;
        }
        catch (ApprovalsException refusal)
            when (refusal.Problem?.Approval is { EffectiveStatus: not null } read && ApprovalCheck.RefusalOf(read) is not null)
        {
            return read;
        }
    }

    /// <summary>Waits again if a freeze begins between the decision and its check. The time limit applies to all waits together.</summary>
    private async Task<Approval> WaitAndCheckAsync(Approval approval, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        if (limit < LongestTimer)
            stop.CancelAfter(limit.Value);
        while (true)
        {
            if (approval.IsWaiting || approval.IsFrozen)
                approval = await WaitAsync(approval, stop.Token, cancellationToken);
            // A request that was decided immediately has no line with a link.
            session.Terminal.TellNotes();
            if (approval.IsFrozen || approval.Status != ApprovalStatus.Approved || IsFollowedByStart)
                return approval;
            var id = approval.Id;
            approval = await client.Starts.RunAsync(id, () => CheckAsync(id, cancellationToken), Report, TimeLeft, cancellationToken);
            if (!approval.IsFrozen)
                return approval;
        }
    }

    /// <returns>The decided approval, or the pending one when the time is over.</returns>
    private async Task<Approval> WaitAsync(Approval pending, CancellationToken stop, CancellationToken cancellationToken)
    {
        var howToResume = HowToResume ?? $"To resume waiting, run: approvals wait {pending.Id}";
        var stillPending = pending.IsFrozen ? $" {howToResume}" : $" The request is still pending. {howToResume}";
        var isReady = pending.IsFrozen || pending.Hold is { Ready: true };
        var deadline = pending.Deadline is null || isReady ? "" : $" until {Format.Time(pending.Deadline)}";
        var awaited = pending.IsFrozen ? "the end of a freeze" : ApprovalView.WaitingOn(pending);
        session.Terminal.Tell($"Waiting for {awaited}{deadline}: {session.PageOf(pending.Id)}");
        session.Terminal.TellNotes();
        if (ApprovalView.UncheckedRules(pending.Unchecked) is { } rules)
            session.Terminal.Tell(new Rows(rules));
        if (pending.WindowEnd is not null)
            session.Terminal.Tell($"The start window ends at {Format.Time(pending.WindowEnd)}.");
        try
        {
            return await session.Terminal.WithProgressAsync("Waiting", () => client.WaitAndReportAsync(pending, Report, stop));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            var outcome = pending.IsFrozen ? "The freeze has not ended." : "No decision yet.";
            session.Terminal.Tell($"{outcome}{(cancelsOnExit ? "" : stillPending)}");
            return pending;
        }
        catch (ApprovalsException late) when (late.Code == ErrorCodes.Expired)
        {
            return await client.GetAsync(pending.Id, cancellationToken);
        }
        catch (Exception fault) when (fault is ApprovalsException or OperationCanceledException)
        {
            var cancels = cancelsOnExit || (CancelsOnSignal && cancellationToken.IsCancellationRequested);
            var state = fault is ApprovalsException ? $" The state of the request is unknown. {howToResume}" : stillPending;
            session.Terminal.Tell($"Stopped waiting.{(cancels ? "" : state)}");
            if (cancels)
                await WithdrawAsync(pending);
            throw;
        }
    }

    /// <returns>The approval as it is then: also pending, when the service did not answer.</returns>
    private async Task<Approval> WithdrawAsync(Approval pending)
    {
        using var end = new CancellationTokenSource(LongestExit, session.Time);
        try
        {
            var cancelled = await client.WithdrawAsync(pending.Id, WithdrawalReasons.CommandEnded, end.Token);
            session.Terminal.Tell("The request was cancelled.");
            return cancelled;
        }
        catch (ApprovalsException late) when (late.Code == ErrorCodes.AlreadyDecided)
        {
            return await client.GetAsync(pending.Id, end.Token);
        }
        catch (Exception fault) when (fault is ApprovalsException or OperationCanceledException)
        {
            session.Terminal.Tell($"The request could not be cancelled and may still be pending. To cancel it, run: approvals cancel {pending.Id}");
            return pending;
        }
    }

    private static string ExplainLapse(Approval approval) => approval switch
    {
        { IsErased: true } => "The approval was erased.",
        { IsSuperseded: true } => ApprovalCheck.DescribeSuccessor(approval),
        { EffectiveStatus: EffectiveStatus.Revoked } => "The approval was revoked.",
        { RestoredAt: not null } => "The approval has expired, and a restore may have lost its use. Check whether the action has run.",
        _ => "The approval has expired. Create a new request.",
    };
}
