using System.CommandLine;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals wait</c>: waits for a decision; the exit code tells it.</summary>
internal static class WaitCommand
{
    public static Command Build(Session session)
    {
        var target = ApprovalId.Argument();
        var limit = DecisionWait.LimitOption();
        var command = new Command("wait", "Wait for a request to be decided. The exit code indicates the outcome.") { target, limit };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(target), cancellationToken);
            var client = session.PatientClient(parsed);
            var approval = await client.GetAsync(id, cancellationToken);
            // A script acts after this command, as after request --wait. A claim has already recorded the order.
            var keepsOrder = approval is { Concurrency: not null, CollectedAt: null };
            var wait = new DecisionWait(session, client, parsed.GetValue(limit)) { RecordsStart = keepsOrder };
            return await wait.RunAsync(parsed, approval, cancellationToken);
        });
        return command;
    }
}
