using System.CommandLine;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals redeem</c>: exchanges an approval for a token.</summary>
internal static class RedeemCommand
{
    public static Command Build(Session session)
    {
        var id = ApprovalId.Argument();
        var audience = new Option<string>("--audience") { Description = "Whom the token is for: one that the policy allows.", HelpName = "AUDIENCE", Required = true };
        var context = ContextOption.Create("Facts that must be those that were approved");
        var command = new Command("redeem", "Exchange an approval for a token, and print the token alone.") { id, audience, context };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            StandardInputUse.RequireSingle(ContextOption.Files(parsed.GetValue(context) ?? []));
            var facts = await ContextOption.ReadAsync(parsed.GetValue(context) ?? [], null, session.Terminal, cancellationToken);
            var token = await session.Client(parsed).RedeemAsync(parsed.GetValue(id), parsed.GetValue(audience)!, facts, cancellationToken);
            session.Print(parsed, token.Token);
            return ExitCodes.Ok;
        });
        return command;
    }
}
