using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals revoke</c>: withdraws an approval.</summary>
internal static class RevokeCommand
{
    public static Command Build(Session session)
    {
        var id = ApprovalId.Argument();
        var reason = new Option<string>("--reason") { Description = "The reason, which everyone involved receives.", HelpName = "TEXT", Required = true };
        var command = new Command("revoke", "Revoke an approval, so that it opens no gate and cannot be redeemed.") { id, reason };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var approval = await session.Client(parsed).RevokeAsync(parsed.GetValue(id), parsed.GetValue(reason)!, cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id)));
            if (approval.Redeemed.Count > 0)
                session.Terminal.Tell("Tokens that were already issued cannot be recalled. They remain valid until they expire.");
            return ExitCodes.Ok;
        });
        return command;
    }
}
