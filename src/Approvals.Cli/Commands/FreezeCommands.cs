using System.CommandLine;
using System.Net;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Approvals.Common.Text;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals freeze</c>: holds requests during an incident or a holiday.</summary>
internal static class FreezeCommands
{
    private const string Route = "api/freezes";
    private const string HowToStop = "To stop one, run 'approvals cancel ID' or 'approvals revoke ID --reason TEXT', as its row says.";

    public static Command Build(Session session) => new("freeze", "Hold requests during an incident or a holiday.")
    {
        Start(session), List(session), Lift(session), Exempt(session),
    };

    private static Command Start(Session session)
    {
        var reason = ReasonOption("The reason, which everyone sees.");
        var policies = PolicyOption("--policy", "Freeze only this policy. Can be repeated. Default: all requests.");
        var except = PolicyOption("--except", "Freeze all requests except those under this policy. Can be repeated.");
        var from = Times.ExactOption("--from", "When the freeze begins. Default: immediately.");
        var until = Times.ExactOption("--until", "When the freeze ends. Default: when it is lifted.");
        var command = new Command("start", "Start or plan a freeze. Requires the operator role.") { reason, policies, except, from, until };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var body = new FreezeBody(
                parsed.GetValue(reason)!, NamesIn(policies), NamesIn(except), parsed.GetValue(from), parsed.GetValue(until));
            if (body.Policies is not null && body.Except is not null)
                throw new UsageException("Use either --policy or --except, not both.");
            var api = session.Api(parsed);
            var freeze = await api.PostAsync(Route, body, AnswerJson.Default.FreezeBody, AnswerJson.Default.Freeze, cancellationToken);
            session.Print(parsed, TableOf([freeze]));
            session.Terminal.Tell($"To lift the freeze, run: approvals freeze lift {freeze.Id}");
            return ExitCodes.Ok;

            string[]? NamesIn(Option<string[]> option) => parsed.GetValue(option) is { Length: > 0 } names ? names : null;
        });
        return command;
    }

    private static Command List(Session session)
    {
        var command = new Command("list", "List current and planned freezes.");
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var freezes = await session.Api(parsed).GetAsync(Route, AnswerJson.Default.FreezeList, cancellationToken);
            if (freezes.Items.Count == 0)
                session.Confirm(parsed, "There are no current or planned freezes.");
            else
                session.Print(parsed, TableOf(freezes.Items));
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command Lift(Session session)
    {
        var target = new Argument<string>("ID") { Description = "The freeze ID, as shown by 'approvals freeze list'." };
        var dryRun = new Option<bool>("--dry-run") { Description = "List the requests without lifting the freeze." };
        var yes = new Option<bool>("--yes") { Description = "Do not ask for confirmation in a terminal." };
        var command = new Command("lift", "List the requests that will be released, and lift a freeze. Requires the operator role.")
        {
            target, dryRun, yes, AdminApproval.WaitOption(),
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var api = session.ProtectedApi(parsed);
            var id = await ShortId.ResolveAsync(parsed.GetValue(target)!, ListAsync, "freeze", "approvals freeze list");
            var releases = await api.GetAsync($"{Route}/{id:D}/releases", AnswerJson.Default.FreezeReleases, cancellationToken);
            PrintReleases(session, parsed, releases);
            session.Terminal.Tell(HiddenCharacters.MarkLine(releases.Note));
            if (parsed.GetValue(dryRun))
                return ExitCodes.Ok;
            if (releases.Total > 0 && !parsed.GetValue(yes) && session.Terminal.CanAsk)
            {
                var answer = await session.Terminal.AskAsync("Lift the freeze? [y/N]", cancellationToken);
                if (answer?.Trim().ToUpperInvariant() is not ("Y" or "YES"))
                    throw new NotAppliedException(ExitCodes.Error, "The freeze was not lifted.");
            }

            await api.DeleteAsync($"{Route}/{id:D}", cancellationToken);
            session.Terminal.Tell("Freeze lifted.");
            return ExitCodes.Ok;

            async Task<IEnumerable<Guid>> ListAsync() =>
                (await api.GetAsync(Route, AnswerJson.Default.FreezeList, cancellationToken)).Items.Select(freeze => freeze.Id);
        });
        return command;
    }

    private static Command Exempt(Session session)
    {
        var target = ApprovalId.Argument();
        var reason = ReasonOption("The reason, which is recorded on the request.");
        var command = new Command("exempt", "Exempt a request from current freezes. It still needs its votes. Requires the operator role.")
        {
            target, reason, AdminApproval.WaitOption(),
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(target), cancellationToken);
            await WarnOfOlderAsync(session, session.Api(parsed), id, cancellationToken);
            var body = new ReasonBody(parsed.GetValue(reason)!);
            var approval = await session.ProtectedApi(parsed).PostAsync(
                $"api/approvals/{id:D}/exempt", body, AnswerJson.Default.ReasonBody, AnswerJson.Default.Approval, cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(id)));
            return ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>An exemption changes the order of deployments, and a freeze can end without anyone seeing the list of a lift.</summary>
    private static async Task WarnOfOlderAsync(Session session, ServiceApi api, Guid id, CancellationToken cancellationToken)
    {
        var freezes = await api.GetAsync(Route, AnswerJson.Default.FreezeList, cancellationToken);
        foreach (var freeze in freezes.Items.Where(freeze => freeze.Active))
        {
            var older = await FindOlderAsync(api, $"{Route}/{freeze.Id:D}/releases", id, cancellationToken);
            if (older.Count == 0)
                continue;
            session.Terminal.Tell("Warning: These older requests can start after this one when the freeze ends, and may undo it:");
            session.Terminal.Tell(ApprovalView.Releases(older));
            session.Terminal.Tell(HowToStop);
        }
    }

    private static async Task<IReadOnlyList<Client.Contracts.Approval>> FindOlderAsync(
        ServiceApi api, string releases, Guid id, CancellationToken cancellationToken)
    {
        try
        {
            return (await api.GetAsync($"{releases}?olderThan={id:D}", AnswerJson.Default.FreezeReleases, cancellationToken)).Items;
        }
        catch (ApprovalsException unknown) when (unknown.Status == HttpStatusCode.BadRequest)
        {
            // Version 0.5.0 has no such parameter, and does not order starts.
            var hotfix = await api.GetAsync($"api/approvals/{id:D}", AnswerJson.Default.Approval, cancellationToken);
            var held = await api.GetAsync(releases, AnswerJson.Default.FreezeReleases, cancellationToken);
            return [.. held.Items.Where(item => item.CreatedAt < hotfix.CreatedAt && item.Policy?.Name == hotfix.Policy?.Name)];
        }
    }

    private static void PrintReleases(Session session, ParseResult parsed, FreezeReleases releases)
    {
        if (releases.Total == 0)
        {
            session.Confirm(parsed, "No request was found that waits for this freeze.");
            return;
        }

        session.Terminal.Tell("Lifting this freeze releases these requests:");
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

    private static Table TableOf(IEnumerable<Freeze> freezes)
    {
        var table = Format.Table("Id", "State", "Covers", "From", "Until", "Reason");
        foreach (var freeze in freezes)
        {
            table.AddRow(
                Format.Id(freeze.Id), Format.Line(freeze.Active ? "active" : "planned"), Format.Cell(ScopeOf(freeze)),
                Format.Cell(Format.Time(freeze.From)), Format.Cell(Format.Time(freeze.Until) ?? "no end"), Format.Cell(freeze.Reason));
        }

        return table;
    }

    private static string ScopeOf(Freeze freeze)
    {
        if (freeze.Policies is not null)
            return string.Join(", ", freeze.Policies);
        return freeze.Except is { Length: > 0 } except ? $"all except {string.Join(", ", except)}" : "all requests";
    }

    private static Option<string> ReasonOption(string description) =>
        new("--reason") { Description = description, HelpName = "TEXT", Required = true };

    private static Option<string[]> PolicyOption(string name, string description) =>
        new(name) { Description = description, HelpName = "NAME" };
}
