using System.CommandLine;
using Approvals.Cli.Output;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;

namespace Approvals.Cli.Commands;

/// <summary>The gate of <c>approvals request</c> and <c>approvals wait</c>. It prints the request, and returns its exit code.</summary>
/// <param name="ask">Creates or reads the request. It receives the suffix for the idempotency key.</param>
internal sealed class DecisionWait(Session session, ApprovalsClient client, Func<string, CancellationToken, Task<Approval>> ask)
    : WaitingCommand(session, client)
{
    private ApprovalToken? token;

    public required ApprovalUse Use { get; init; }

    /// <summary>The body that the command sends; null if the command waits for an existing request.</summary>
    public CreateApproval? Request { get; init; }

    /// <summary>The audience of a token that is printed instead of the approval; null for no token.</summary>
    public string? Audience { get; init; }

    public override GateOptions Options => CommonOptions with { Use = Use, AsksAgainAfterWithdrawal = Request is not null };

    public override Task<Approval> AskAsync(string keySuffix, CancellationToken cancellationToken) => ask(keySuffix, cancellationToken);

    public override Task VerifyAsync(GateState state, CancellationToken cancellationToken)
    {
        if (Request is not null)
            Session.Facts.EnsureUnmoved(Request, state.Request!);
        return Task.CompletedTask;
    }

    public override async Task PrepareAsync(Approval started, CancellationToken cancellationToken)
    {
        if (Audience is not null)
            token = await Client.TryRedeemAsync(started.Id, Audience, context: null, cancellationToken);
    }

    public async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var end = await RunGateAsync(cancellationToken);
        if (end.Ending == GateEnding.Asked)
        {
            Session.Print(parsed, ApprovalView.Details(end.Request!, Session.PageOf(end.Request!.Id)));
            var changes = await Client.GateServer.ReadChangesAsync(end.Request, willStart: false, cancellationToken);
            Session.Terminal.TellNotes();
            foreach (var line in changes)
                Log(LogText.Line(line));
            return ExitCodes.Ok;
        }

        var code = CodeOf(end);
        var approval = code is null ? end.Approval() : await CurrentAsync(end, cancellationToken);
        if (code == ExitCodes.Expired)
            Session.Terminal.Tell(ExplainLapse(end, approval));
        // The wait has already printed the comments.
        var view = ApprovalView.Details(end.WasPending ? approval with { Comments = [] } : approval, Session.PageOf(approval.Id));
        if (Audience is null)
            Session.Print(parsed, view);
        else
            Session.Terminal.Tell(view);
        if (token is not null)
            Session.Print(parsed, token.Token);
        return code ?? ExitCodes.Ok;
    }

    private static string ExplainLapse(GateState end, Approval approval) => approval switch
    {
        { IsErased: true } => "The approval was erased.",
        { IsOldBuild: true } or { SupersededBy: null } when end.Failure is ApprovalsException { Code: ErrorCodes.Superseded } refusal =>
            refusal.Message,
        { IsSuperseded: true } => ApprovalCheck.DescribeSuccessor(approval),
        { EffectiveStatus: EffectiveStatus.Revoked, Revoked: null } => ApprovalCheck.DescribeRevocation(approval),
        { EffectiveStatus: EffectiveStatus.Revoked } => "The approval was revoked.",
        { RestoredAt: not null } => "The approval has expired, and a restore may have lost its use. Check whether the action has run.",
        _ when end.HasWaitedToStart => $"{end.Failure!.Message} Create a new request.",
        _ => "The approval has expired. Create a new request.",
    };

    /// <summary>The request of a gate that has not passed. A refused start can omit it, and JSON output prints the last response.</summary>
    private async Task<Approval> CurrentAsync(GateState end, CancellationToken cancellationToken)
    {
        var refusal = end.Failure as ApprovalsException;
        var isPermanent = refusal?.Code is ErrorCodes.Expired or ErrorCodes.Revoked or ErrorCodes.Erased;
        if (isPermanent && (Use == ApprovalUse.Order || refusal!.Problem?.Approval is null))
            return await Client.GetAsync(end.Id!.Value, cancellationToken);
        return refusal?.Problem?.Approval ?? end.Request!;
    }
}
