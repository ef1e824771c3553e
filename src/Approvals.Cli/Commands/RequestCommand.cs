using System.CommandLine;
using Approvals.Cli.Login;
using Approvals.Cli.Output;
using Approvals.Cli.Pins.Files;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals request</c>: creates a request, and waits for its decision if asked to.</summary>
internal static class RequestCommand
{
    public static Command Build(Session session)
    {
        var options = new RequestOptions(
            "Required without --service, unless --file sets it.",
            "This command reports no result, so a newer run does not wait for your action. To make it wait, use 'approvals run'.");
        var key = new Option<string?>("--idempotency-key") { Description = "A key that makes retries safe. Running the command again with the same key returns the existing request.", HelpName = "KEY" };
        var wait = new Option<bool>("--wait") { Description = "Wait for the decision. The exit code indicates the outcome." };
        var limit = WaitingCommand.LimitOption();
        var cancelsOnExit = new Option<bool>("--cancel-on-exit") { Description = "Cancel the request if the command exits before a decision is made. Requires --wait." };
        var audience = new Option<string?>("--redeem") { Description = "Exchange the approval for a token for this audience, and print only the token. Requires --wait.", HelpName = "AUDIENCE" };
        var dryRun = new Option<bool>("--dry-run") { Description = "Show who would be asked, or why the request would be decided immediately, without creating it." };
        var sampleClaims = SampleClaimsOption.Create();
        var command = new Command("request", "Create an approval request.") { key, wait, limit, cancelsOnExit, audience, dryRun };
        command.Options.Add(sampleClaims);
        options.AddTo(command);
        var source = new SourceOptions();
        source.AddTo(command);
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var request = await options.ReadAsync(parsed, session.Terminal, additions: null, cancellationToken);
            request = source.Apply(parsed, session, request);
            SourceOptions.ReportEdits(session, new FileChoices([], [], ShowsCode: false));
            var isWaiting = parsed.GetValue(wait) || parsed.GetValue(limit) is not null;
            var isWithdrawn = parsed.GetValue(cancelsOnExit);
            if (isWithdrawn && !isWaiting)
                throw new UsageException("--cancel-on-exit requires --wait.");
            if (parsed.GetValue(audience) is not null && !isWaiting)
                throw new UsageException("--redeem requires --wait.");
            var claims = await SampleClaimsOption.ReadAsync(
                parsed.GetValue(sampleClaims), parsed.GetValue(dryRun), session.Terminal, cancellationToken);
            if (parsed.GetValue(dryRun))
            {
                // Exit code 0 of a waiting command means "approved", so a dry run must not return it.
                if (isWaiting)
                    throw new UsageException("--dry-run cannot be combined with --wait or --wait-for.");
                var api = session.Api(parsed);
                var preview = await session.Facts.DryRunAsync(
                    request, api.Repeater, body => api.PreviewAsync(body, claims, cancellationToken), cancellationToken);
                session.Print(parsed, ApprovalView.Preview(preview));
                session.Terminal.TellNotes();
                return ExitCodes.Ok;
            }

            if (isWaiting)
                await SignInExpiry.CheckAsync(session, session.PatientApi(parsed), request, parsed.GetValue(limit), cancellationToken);
            var client = isWaiting ? session.PatientClient(parsed) : session.Client(parsed);
            var chosen = parsed.GetValue(key) ?? Guid.NewGuid().ToString("N");
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            await using var parent = isWithdrawn ? ParentProcess.OnEnd(stop.Cancel) : null;
            var decision = new DecisionWait(session, client, AskAsync)
            {
                Use = isWaiting ? ApprovalUse.Order : ApprovalUse.None,
                Request = request,
                Limit = parsed.GetValue(limit),
                CancelsOnExit = isWithdrawn,
                Audience = parsed.GetValue(audience),
            };
            return await decision.RunAsync(parsed, stop.Token);

            async Task<Approval> AskAsync(string keySuffix, CancellationToken token)
            {
                var approval = await RequestCreation.CreateAsync(session, chosen, () => RequestCreation.KeepStartTimeAsync(
                    request, options.StartDelayOf(parsed), timed => SendAsync(timed, chosen + keySuffix, token)));
                if (isWaiting && !isWithdrawn && parsed.GetValue(key) is null)
                    session.Terminal.Note($"To resume after an interruption, run the command again with --idempotency-key {chosen}");
                return approval;
            }

            Task<Approval> SendAsync(CreateApproval body, string name, CancellationToken token)
            {
                var sender = new RequestSender(
                    client.Repeater, (sent, next) => client.CreateAsync(sent, next, token), session.Terminal.Note);
                return session.Facts.CreateAsync(body, name, sender, token);
            }
        });
        return command;
    }
}
