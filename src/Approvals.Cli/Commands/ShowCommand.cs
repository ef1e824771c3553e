using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals show</c>: all about one approval.</summary>
internal static class ShowCommand
{
    public static Command Build(Session session)
    {
        var id = ApprovalId.Argument();
        var command = new Command("show", "Show a request with its votes and comments.") { id };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var approval = await session.Client(parsed).GetCurrentAsync(parsed.GetValue(id), cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id)));
            return ExitCodes.Ok;
        });
        return command;
    }
}
