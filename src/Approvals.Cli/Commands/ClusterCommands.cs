using System.CommandLine;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals cluster</c>: the nodes of the service.</summary>
internal static class ClusterCommands
{
    public static Command Build(Session session) => new("cluster", "Inspect and manage cluster nodes.") { Status(session), Drain(session) };

    private static Command Status(Session session)
    {
        var command = new Command("status", "Show the cluster nodes and their backlog. Requires the operator or auditor role.");
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var cluster = await session.Api(parsed).GetAsync("api/cluster", AnswerJson.Default.ClusterState, cancellationToken);
            var nodes = Format.Table("Node", "State", "Address", "Version", "Started", "Heartbeat", "Shards", "Timers");
            foreach (var node in cluster.Nodes)
            {
                nodes.AddRow(
                    Format.Cell(node.Id), StateOf(node), Format.Cell(node.Address), Format.Cell(node.Version),
                    Format.Cell(Format.Distance(node.StartedAt)), Format.Cell(Format.Duration(TimeSpan.FromMilliseconds(node.HeartbeatAgeMs)) + " ago"), Format.Cell(node.Shards.Count), Format.Cell(node.Armed));
            }

            session.Print(parsed, new Rows(
                nodes, Text.Empty,
                Format.Facts(
                    ("Pending approvals", Format.Cell(cluster.Pending)), ("Overdue timers", Format.Cell(cluster.Overdue)), ("Queued notifications", Format.Cell(cluster.Backlog)),
                    ("Journal lag", Format.Cell($"{cluster.JournalLagMs} ms")))));
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Text StateOf(ClusterNode node) => node switch
    {
        { State: "up", Reachable: false } => Format.Cell("up, unreachable", new Style(Color.Red)),
        { State: "up" } => Format.Cell(node.State, new Style(Color.Green)),
        _ => Format.Cell(node.State),
    };

    private static Command Drain(Session session)
    {
        var node = new Argument<string?>("NODE") { Description = "The node ID, as shown by 'approvals cluster status'. Default: the node that handles the call.", Arity = ArgumentArity.ZeroOrOne };
        var command = new Command("drain", "Gracefully remove a node from the cluster. The node keeps serving traffic until you stop it. Requires the operator role.") { node };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var answer = await session.Api(parsed)
                .PostAsync("api/cluster/drain", new DrainBody(parsed.GetValue(node)), AnswerJson.Default.DrainBody, AnswerJson.Default.DrainAnswer, cancellationToken);
            session.Print(parsed, Format.Cell($"Node {answer.Node} is leaving the cluster. Stop it once 'approvals cluster status' shows that it has no shards."));
            return ExitCodes.Ok;
        });
        return command;
    }
}
