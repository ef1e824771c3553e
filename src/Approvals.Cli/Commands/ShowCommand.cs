using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals show</c>: all about one approval.</summary>
internal static class ShowCommand
{
    public static Command Build(Session session)
    {
        var target = ApprovalId.Argument();
        var web = new Option<bool>("--web", "-w") { Description = "Open the request in your browser, or with the command in BROWSER." };
        var command = new Command("show", "Show a request with its votes and comments.") { target, web };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            if (parsed.GetValue(web) && session.IsJson(parsed))
                throw new UsageException("Specify either --web or --output json.");
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(target), cancellationToken);
            if (parsed.GetValue(web))
                return await OpenAsync(session, parsed, id, cancellationToken);
            var approval = await session.Client(parsed).GetAsync(id, cancellationToken);
            var content = session.IsJson(parsed) ? null : await RequestContent.ReadAsync(session.Api(parsed), id, cancellationToken);
            session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id), content));
            return ExitCodes.Ok;
        });
        return command;
    }

    private static async Task<int> OpenAsync(Session session, ParseResult parsed, Guid id, CancellationToken cancellationToken)
    {
        // A full ID needs no connection, so the session may not have resolved the server's URL yet.
        _ = session.AddressOf(parsed);
        var page = session.PageOf(id);
        session.Terminal.Tell($"Opening {page} in your browser.");
        return await WebBrowser.TryOpenAsync(page, session.Environment, cancellationToken)
            ? ExitCodes.Ok
            : throw new InvalidOperationException("No browser could be started. Open the link yourself, or set BROWSER.");
    }
}
