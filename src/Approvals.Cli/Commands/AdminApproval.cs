using System.CommandLine;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Commands;

/// <summary>Handles the calls that need an approval under two-person administration.</summary>
internal static class AdminApproval
{
    private const string Wait = "--wait";

    public static Option<bool> WaitOption() =>
        new(Wait) { Description = "If the change needs approval, wait for the decision and then apply the change." };

    /// <summary>The API for a command that has the <see cref="WaitOption"/>.</summary>
    public static ServiceApi ProtectedApi(this Session session, ParseResult parsed)
    {
        var api = session.Api(parsed);
        api.WaitForApproval = (approval, cancellationToken) => WaitAsync(session, parsed, approval, cancellationToken);
        return api;
    }

    /// <exception cref="NotAppliedException">The request was not approved, or the command does not wait.</exception>
    private static async Task WaitAsync(Session session, ParseResult parsed, Approval approval, CancellationToken cancellationToken)
    {
        session.Terminal.Tell($"This change needs approval: {session.PageOf(approval.Id)}");
        foreach (var paragraph in approval.Description?.Split("\n\n") ?? [])
            session.Terminal.Tell(Format.Cell(paragraph.Replace("**", "", StringComparison.Ordinal)));
        if (!parsed.GetValue<bool>(Wait))
            throw new NotAppliedException(ExitCodes.Pending, $"Once it is approved, run: approvals apply {approval.Id}");
        var client = session.PatientClient(parsed);
        var decided = await session.Terminal.WithProgressAsync(
            "Waiting", () => client.WaitForDecisionAsync(approval.Id, cancellationToken));
        if (ExitCodes.Of(decided) is not ExitCodes.Ok and var code)
            throw new NotAppliedException(code, $"The change was not approved. {decided.Decision?.Reason}".TrimEnd());
    }
}
