using System.CommandLine;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client.Transport;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals status</c>: the requests that wait for the caller's vote, and the caller's own requests.</summary>
internal sealed class StatusCommand(ServiceApi api, bool isJson)
{
    private const int MostPending = 20;
    private const int MostDecided = 5;

    private readonly List<string> notes = [];

    public static Command Build(Session session)
    {
        var command = new Command("status", "Show the requests that are waiting for your vote, and your own requests.");
        command.SetAction((parsed, cancellationToken) =>
            new StatusCommand(session.Api(parsed), session.IsJson(parsed)).RunAsync(session, parsed, cancellationToken));
        return command;
    }

    private static IEnumerable<IRenderable> Section(string title, RequestList list, IRenderable table, string command)
    {
        yield return new Text(title, new Style(decoration: Decoration.Bold | Decoration.Underline));
        yield return list.IsEmpty ? new Text("None.") : table;
        if (list.Page.NextCursor is not null)
            yield return new Text($"For more, run 'approvals {command}'.");
    }

    private async Task<int> RunAsync(Session session, ParseResult parsed, CancellationToken cancellationToken)
    {
        var waiting = await ReadAsync(RequestList.PendingPath, "mine", cancellationToken);
        // Pending requests are read first, so that a request that is decided between the two reads is not missed.
        var pending = await ReadAsync(RequestList.PendingPath, "own", cancellationToken);
        var decided = await ReadAsync(RequestList.HistoryPath, "own", cancellationToken);
        List<IRenderable> rows =
        [
            .. Section("Waiting for your vote", waiting, ApprovalView.Pending(waiting), "list --mine"), new Text(" "),
            .. Section("Your pending requests", pending, ApprovalView.Pending(pending), "list"), new Text(" "),
            .. Section("Your latest decided requests", decided, ApprovalView.Decided(decided.Page.Items), "history"),
        ];
        var json = new JsonObject { ["waiting"] = waiting.Json, ["pending"] = pending.Json, ["decided"] = decided.Json };
        session.Print(parsed, new Rows(rows), () => JsonText.Of(json));
        foreach (var note in notes.Distinct(StringComparer.Ordinal))
            session.Terminal.Tell(note);
        return ExitCodes.Ok;
    }

    private async Task<RequestList> ReadAsync(string path, string filter, CancellationToken cancellationToken)
    {
        var isPending = path == RequestList.PendingPath;
        var limit = isPending ? MostPending : MostDecided;
        var list = await RequestList.ReadAsync(
            api, () => new Query(path).Add(filter, "true"), limit, cursor: null, withWarnings: isPending && !isJson, cancellationToken);
        notes.AddRange(ListNotes.Of(list));
        return list;
    }
}
