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
        var running = ApprovalId.Option("--running", "The request of the dead run, if ID is an approval that waits for it. Default: ID.");
        var reason = new Option<string>("--reason") { Description = "The reason, for the audit log.", HelpName = "TEXT", Required = true };
        var command = new Command("release", "Free a concurrency group from a run that has died without a result.")
        {
            target, running, reason,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(target), cancellationToken);
            var dead = parsed.GetValue(running) is { } named ? await session.RequestIdAsync(parsed, named, cancellationToken) : id;
            var approval = await session.Client(parsed).ReleaseAsync(id, dead, parsed.GetValue(reason)!, cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id)));
            if (approval.Running is { } other)
            {
                session.Terminal.Tell($"Request {dead} does not hold the group, but the approval still waits for request {other}.");
                return ExitCodes.Error;
            }

            session.Terminal.Tell($"Request {dead} no longer holds the group.");
            return ExitCodes.Ok;
        });
        return command;
    }
}
