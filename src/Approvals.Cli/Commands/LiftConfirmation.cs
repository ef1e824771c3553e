using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Common.Text;

namespace Approvals.Cli.Commands;

/// <summary>Lists the requests that the end of a freeze would release, and asks before they are released.</summary>
internal sealed class LiftConfirmation(Session session, string heading, string question, string declined)
{
    public const string HowToStop = "To stop one, run 'approvals cancel ID' or 'approvals revoke ID --reason TEXT', as its row says.";

    public Option<bool> DryRun { get; } = new("--dry-run") { Description = "List the requests without lifting the freeze." };

    public Option<bool> Yes { get; } = new("--yes") { Description = "Do not ask for confirmation in a terminal." };

    public static LiftConfirmation ForFreeze(Session session) =>
        new(session, "Lifting this freeze releases these requests:", "Lift the freeze?", "The freeze was not lifted.");

    public static LiftConfirmation ForSchedule(Session session) => new(
        session, "Removing this schedule releases these requests:", "Remove the schedule, and lift its current and planned freezes?",
        "The schedule was not removed.");

    /// <exception cref="NotAppliedException">The user declined.</exception>
    public async Task ShowAndAskAsync(ParseResult parsed, ServiceApi api, Guid freeze, CancellationToken cancellationToken)
    {
        var releases = await api.GetAsync($"api/freezes/{freeze:D}/releases", AnswerJson.Default.FreezeReleases, cancellationToken);
        Print(parsed, releases);
        session.Terminal.Tell(HiddenCharacters.MarkLine(releases.Note));
        if (releases.Total == 0 || parsed.GetValue(DryRun) || parsed.GetValue(Yes) || !session.Terminal.CanAsk)
            return;

        var answer = await session.Terminal.AskAsync($"{question} [y/N]", cancellationToken);
        if (answer?.Trim().ToUpperInvariant() is not ("Y" or "YES"))
            throw new NotAppliedException(ExitCodes.Error, declined);
    }

    private void Print(ParseResult parsed, FreezeReleases releases)
    {
        if (releases.Total == 0)
        {
            session.Confirm(parsed, "No request was found that waits only for this freeze.");
            return;
        }

        session.Terminal.Tell(heading);
        session.Print(parsed, ApprovalView.Releases(releases.Items));
        if (releases.Total > releases.Items.Count)
            session.Terminal.Tell($"Showing {releases.Items.Count} of {releases.Total} requests.");
        foreach (var (item, notices) in releases.Items.Zip(releases.Notices))
        {
            foreach (var notice in notices)
                session.Terminal.Tell($"Warning for {ShortId.Of(item.Id)}: {HiddenCharacters.MarkLine(notice)}");
        }

        session.Terminal.Tell(HowToStop);
    }
}
