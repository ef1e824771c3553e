using System.ComponentModel;
using System.Diagnostics;
using System.Net;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Commands;
using Approvals.Cli.Output;
using Approvals.Cli.Pins;
using Approvals.Cli.Running.Ci;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;
using Approvals.Client.Transport;
using Approvals.Common.Text;

namespace Approvals.Cli.Running;

/// <summary>The gate of <c>approvals run</c>: it verifies the pins before each start, and its action is the command.</summary>
/// <param name="command">Receives the approval's variables before it starts.</param>
internal sealed class ApprovedRun(Session session, ApprovalsClient client, RunRequest run, RunPins pins, ProcessStartInfo command)
    : WaitingCommand(session, client), IDisposable
{
    public const string TokenVariable = "APPROVALS_REDEEMED_TOKEN";

    private readonly CancellationTokenSource hurry = new();
    private ChildProcess? child;
    private int? exitCode;

    /// <summary>The audience of the token that the command gets; null if it gets none.</summary>
    public string? Audience { get; init; }

    /// <summary>Null outside CI.</summary>
    public CiJobWatch? Job { get; init; }

    public override GateOptions Options =>
        CommonOptions with { PromisesResult = true, Acts = true, ActionName = "command", WithdrawsOnCancellation = true };

    private string Remedy =>
        $"The approval has not been used. To use it, undo the change and repeat the command with --idempotency-key {run.Key}. "
        + $"To allow changes during the wait, make a new request with --no-pin PATH. {RunPins.HowToNarrow}";

    /// <returns>The command's exit code if it ran.</returns>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var end = await RunGateAsync(cancellationToken);
        if (end.Result is not null)
            Session.Signals.TryRedirect(_ => { });
        var wasWithdrawn = end is { Failure: OperationCanceledException, Request.Status: not ApprovalStatus.Approved };
        if (end.Ending == GateEnding.Declined || wasWithdrawn)
            new PinRecord(Session.Environment, end.Id!.Value).Delete();
        if (exitCode is null)
            end.RequestOrFailure();
        return exitCode ?? ExitCodes.Error;
    }

    public override Task<Approval> AskAsync(string keySuffix, CancellationToken cancellationToken) =>
        run.CreateAsync(keySuffix, cancellationToken);

    public override void Adopt(Approval request, CancellationToken cancellationToken) => run.Adopt(request, pins, cancellationToken);

    public override async Task VerifyAsync(GateState state, CancellationToken cancellationToken)
    {
        run.EnsureSameCommand(state.Request!);
        // The pins cover the checkout, but not another revision.
        if (Session.Facts.Scope.Revision is not null)
            Session.Facts.EnsureUnmoved(run.Body, state.Request!);
        var isStarted = state.Start == StartProgress.Certain;
        if (await (isStarted ? pins.FindChangeAsync(cancellationToken) : FindLastingChangeAsync(cancellationToken)) is { } change)
            throw ApprovalCheck.Refusal(state.Request, HttpStatusCode.Conflict, LocalCodes.PinsChanged, change);
        Job?.Check();
    }

    public override async Task PrepareAsync(Approval started, CancellationToken cancellationToken)
    {
        new PinRecord(Session.Environment, started.Id).Delete();
        SetVariables(started);
        if (Audience is not null)
        {
            var redeemed = await Client.TryRedeemAsync(started.Id, Audience, started.Context, cancellationToken);
            command.Environment[TokenVariable] = redeemed.Token;
        }

        cancellationToken.ThrowIfCancellationRequested();
        child = new ChildProcess(command, pins.Files.Input);
        if (!Session.Signals.TryRedirect(child.Receive))
            throw new OperationCanceledException();
    }

    public override async Task<ResultReport> ActAsync(Approval started, CancellationToken cancellationToken)
    {
        Session.Terminal.Tell(DecisionWords.Log(started));
        Session.Terminal.Tell("Running the command.");
        try
        {
            exitCode = await child!.RunAsync();
            // A script can continue after its interrupted step, or exit with 0 from a trap.
            if (exitCode == 0 && child.WasInterrupted)
                return new ResultReport(ResultOutcome.Failed, Message: "The command was interrupted, and then exited with 0.");
            return new ResultReport(exitCode == 0 ? ResultOutcome.Succeeded : ResultOutcome.Failed, exitCode);
        }
        catch (Win32Exception fault)
        {
            var reason = $"The program could not be started: {Marshal.GetPInvokeErrorMessage(fault.NativeErrorCode)}.";
            exitCode = Refuse(started.Id, reason, ExitCodes.Error);
            return new ResultReport(ResultOutcome.Failed, Message: $"The command did not run. {reason}");
        }
    }

    /// <summary>A signal that has ended the command does not shorten the report, but a further signal does.</summary>
    public override CancellationToken HurryOf(CancellationToken cancellationToken)
    {
        if (!Session.Signals.TryRedirect(_ => hurry.Cancel()))
            hurry.Cancel();
        return hurry.Token;
    }

    /// <summary>Explains a refusal before its report, which can take minutes.</summary>
    public override void Observe(GateState state)
    {
        base.Observe(state);
        var isRefused = state.Result is null ? state.Step == GateStep.End : state.Step == GateStep.Report;
        if (isRefused && !state.HasActed && state.Request is not null)
            exitCode = Explain(state, state.Request.Id);
    }

    public void Dispose()
    {
        child?.Dispose();
        hurry.Dispose();
    }

    protected override string HowToResume(Guid id) => $"To resume waiting, run the same command with --idempotency-key {run.Key}";

    /// <returns>The exit code; null if the failure must be thrown.</returns>
    private int? Explain(GateState state, Guid id)
    {
        var isStarted = state.Start == StartProgress.Certain;
        switch (state.Failure)
        {
            case OperationCanceledException when isStarted:
                return Refuse(id, "The run was interrupted.", ExitCodes.Interrupted);
            case OperationCanceledException:
                if (state.Request!.Status == ApprovalStatus.Approved)
                    Refuse(id, reason: null, ExitCodes.Interrupted);
                return null;
            case ApprovalsException { Code: ErrorCodes.AlreadyCollected }:
                return Refuse(id, run.DescribeEarlierUse(), ExitCodes.Expired);
            case ApprovalsException { Code: LocalCodes.PinsChanged } change when !isStarted:
                Log(change.Message);
                return Refuse(id, Remedy, ExitCodes.Expired);
            case ApprovalsException { IsLapse: true } or ApprovalsException { Code: LocalCodes.PinsChanged or LocalCodes.PinsDiffer }:
                return Refuse(id, state.Failure.Message, ExitCodes.Expired);
            case ApprovalsException { Code: LocalCodes.OtherCommand or ErrorCodes.WaitsForParent }:
                return Refuse(id, state.Failure.Message, ExitCodes.Error);
            case ApprovalsException failure when isStarted:
                return Refuse(id, Session.Explain(failure), ExitCodes.OfRefusal(failure.Code));
            case var _ when CodeOf(state) is { } code:
                return Refuse(id, code == ExitCodes.Pending ? null : DecisionWords.Log(state.Request!), code);
            case ApprovalsException obstacle when state.IsOutOfTime:
                return Refuse(id, HowToResume(id), Exchange.CanRetry(obstacle) ? ExitCodes.Error : ExitCodes.Pending);
            default:
                return null;
        }
    }

    /// <summary>Says that the command did not run. The request is not printed, because its arguments may contain secrets.</summary>
    private int Refuse(Guid id, string? reason, int code)
    {
        if (reason is not null)
            Session.Terminal.Tell(reason);
        Session.Terminal.Tell($"The command did not run. See {Session.PageOf(id)}");
        return code;
    }

    private void SetVariables(Approval started)
    {
        if (EnclosingApprovals.Value(Session.Environment) is { } enclosing)
            command.Environment[EnclosingApprovals.Variable] = enclosing;
        command.Environment["APPROVALS_ID"] = started.Id.ToString();
        command.Environment["APPROVALS_APPROVED_BY"] = string.Join(',', started.DecidedBy);
        command.Environment["APPROVALS_INPUTS"] = started.Decision!.Inputs is { ValueKind: JsonValueKind.Object } inputs
            ? JsonText.Of(JsonObject.Create(inputs)!)
            : "{}";
    }

    /// <summary>In a terminal, the user can undo a change and continue.</summary>
    private async Task<string?> FindLastingChangeAsync(CancellationToken cancellationToken)
    {
        while (await pins.FindChangeAsync(cancellationToken) is { } change)
        {
            var question = $"{HiddenCharacters.MarkLine(change)}\nUndo the change and press Enter to run the command, or type q to quit:";
            await using var interruption = cancellationToken.Register(() => Session.Terminal.Tell($"\n{Remedy}"));
            if (await Session.Terminal.AskAsync(question, cancellationToken) is not "")
                return change;
        }

        return null;
    }
}
