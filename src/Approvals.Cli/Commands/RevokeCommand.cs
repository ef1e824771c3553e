using System.CommandLine;
using System.Net;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals revoke</c>: withdraws an approval.</summary>
internal static class RevokeCommand
{
    public static Command Build(Session session)
    {
        var target = ApprovalId.Argument();
        var reason = new Option<string>("--reason") { Description = "The reason, which everyone involved receives.", HelpName = "TEXT", Required = true };
        var command = new Command("revoke", "Revoke an approval, so that it opens no gate and cannot be redeemed.") { target, reason };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(target), cancellationToken);
            var approval = await session.Client(parsed).RevokeAsync(id, parsed.GetValue(reason)!, cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id)));
            if (approval is { CollectedAt: not null, Execution: not null })
                session.Terminal.Tell("The workflow had already started. The revocation stops only the jobs that had not begun.");
            else if (approval is { CollectedAt: not null, Result.Outcome: ResultOutcome.Succeeded })
                session.Terminal.Tell("The revocation came too late: the requester had already picked up the approval.");
            else if (approval.Attempts > 0 || approval.CollectedAt is not null)
                session.Terminal.Tell("The action had already started. The revocation prevents only further attempts.");
            if (approval.Redeemed.Count > 0)
                session.Terminal.Tell("Tokens that were already issued cannot be recalled. They remain valid until they expire.");
            if (approval.Decision?.Allowance is { } granting)
                await OfferToEndAsync(session, session.Api(parsed), granting, cancellationToken);
            return ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>Revoking a request does not end the allowance that covered it, so the next similar request would be approved too.</summary>
    private static async Task OfferToEndAsync(Session session, ServiceApi api, Guid granting, CancellationToken cancellationToken)
    {
        var advice = $"To end it too, run: approvals allowances --end {granting}";
        try
        {
            if ((await ActiveAllowancesAsync(api, cancellationToken)).Items.Any(allowance => allowance.ApprovalId == granting))
                session.Terminal.Tell($"The allowance that approved this request is still active. {advice}");
        }
        catch (ApprovalsException)
        {
            // The revocation has succeeded, so this failure does not change the exit code.
            session.Terminal.Tell($"The allowance that approved this request may still be active. {advice}");
        }
    }

    /// <summary>Only operators and auditors may list all allowances. Other callers get those that they granted or received.</summary>
    private static async Task<AllowanceList> ActiveAllowancesAsync(ServiceApi api, CancellationToken cancellationToken)
    {
        try
        {
            return await api.GetAsync("api/allowances?all=true", ClientJson.Default.AllowanceList, cancellationToken);
        }
        catch (ApprovalsException refused) when (refused.Status == HttpStatusCode.Forbidden)
        {
            return await api.GetAsync("api/allowances", ClientJson.Default.AllowanceList, cancellationToken);
        }
    }
}
