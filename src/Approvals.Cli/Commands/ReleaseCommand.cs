using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals release</c>: frees a concurrency group from a run that has died.</summary>
internal static class ReleaseCommand
{
    public static Command Build(Session session)
    {
        var target = ApprovalId.Argument();
        var running = ApprovalId.Option("--running", "The request of the dead run, as the waiting job's log names it.");
        running.Required = true;
        var reason = new Option<string>("--reason") { Description = "The reason, for the audit log.", HelpName = "TEXT", Required = true };
        var command = new Command("release", "Let a waiting approval start although an earlier run has died without a result.")
        {
            target, running, reason,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(target), cancellationToken);
            var dead = await session.RequestIdAsync(parsed, parsed.GetValue(running), cancellationToken);
            var approval = await session.Client(parsed).ReleaseAsync(id, dead, parsed.GetValue(reason)!, cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id)));
            session.Terminal.Tell(approval.Running is { } other
                ? $"Request {dead} does not hold the group, but the approval still waits for request {other}."
                : $"The approval no longer waits for request {dead}.");
            return approval.Running is null ? ExitCodes.Ok : ExitCodes.Error;
        });
        return command;
    }
}
