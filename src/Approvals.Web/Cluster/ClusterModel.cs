using System.Globalization;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Health;
using Approvals.Http.Cluster;
using Approvals.Web.Components;
using Approvals.Web.Deliveries;

namespace Approvals.Web.Cluster;

/// <param name="MayDrain">Whether the person may ask a node to leave the cluster.</param>
/// <param name="Leaving">The id of the node that was just asked to leave; null otherwise.</param>
public sealed record ClusterModel(ClusterView View, bool MayDrain, string? Leaving)
{
    private const int Hues = 8;

    /// <summary>Fewer may have come due a moment ago.</summary>
    private const int MostDue = 100;

    private static readonly TimeSpan LongestLag = TimeSpan.FromSeconds(10);

    /// <summary>By this much a deadline could be late when its shard moves.</summary>
    private static readonly TimeSpan LargestOffset = TimeSpan.FromSeconds(1);

    public required DateTimeOffset Now { get; init; }

    public ClusterDuties Duties { get; init; } = ClusterDuties.None;

    /// <summary>Null if they could not be read.</summary>
    public DeliveryFailures? Failures { get; init; }

    /// <summary>The page in one sentence, when <see cref="Troubles"/> and <see cref="Warnings"/> are empty.</summary>
    public string Summary => Unchecked > 0
        ? $"No problems found so far. {DisplayText.Count(Unchecked, "health check has", "health checks have")} not run yet."
        : $"Healthy: {DisplayText.Count(View.Nodes.Count(node => node.State == "up"), "node is", "nodes are")} up and nothing is overdue.";

    /// <summary>False for a single server, whose page omits shards, heartbeats and clock offsets.</summary>
    public bool HasSeveralNodes => View.Nodes.Count > 1;

    public int Unchecked => View.Checks.Count(check => check.Status == CheckStatus.Pending);

    /// <summary>The health checks that warn, one sentence each.</summary>
    public IReadOnlyList<string> Warnings => ChecksWith(CheckStatus.Warning);

    /// <summary>What an operator has to look at, one sentence each.</summary>
    public IReadOnlyList<string> Troubles =>
    [
        .. ChecksWith(CheckStatus.Failing),
        .. View.Nodes.Where(node => node.State == "up" && node.Reachable == false).Select(node => $"Node {node.Id} is up but unreachable from this node."),
        .. View.Nodes.Where(node => node.State == "up" && Math.Abs(node.ClockOffsetMs ?? 0) > LargestOffset.TotalMilliseconds).Select(node => $"The clock on node {node.Id} is off by {Offset(node.ClockOffsetMs)}."),
        .. If(Hosts.Any(host => host is null), $"{DisplayText.Count(Hosts.Count(host => host is null), "shard has", "shards have")} no node. Affected requests are still served, but more slowly."),
        .. If(View.Overdue > MostDue, $"{Count(View.Overdue)} timers are overdue."),
        .. If(View.Backlog > MostDue, $"{Count(View.Backlog)} notifications are waiting to be sent."),
        .. If(View.JournalLagMs > LongestLag.TotalMilliseconds, "Pages and event streams are lagging behind the journal."),
        .. View.Channels.Where(channel => channel.FailingDestinations > 0).Select(channel => $"{ChannelText.Of(channel.Name)} cannot reach {DisplayText.Count(channel.FailingDestinations, "destination", "destinations")}."),
        .. View.Channels.Where(channel => channel.PausedUntil is not null).Select(channel => $"{ChannelText.Of(channel.Name)} is paused after an error: {channel.Fault}"),
        .. Failures is null ? [] : FailureText.Of(Failures),
    ];

    /// <summary>For each shard the index of its node in the list of nodes; null while no node hosts the shard.</summary>
    public IReadOnlyList<int?> Hosts
    {
        get
        {
            var hosts = new int?[Shard.Count];
            for (var node = 0; node < View.Nodes.Count; node++)
            {
                foreach (var shard in View.Nodes[node].Shards)
                    hosts[shard] = node;
            }

            return hosts;
        }
    }

    private string[] ChecksWith(CheckStatus status) =>
        [.. View.Checks.Where(check => check.Status == status).Select(check => $"{check.Title}: {check.Text}")];

    private static string[] If(bool isTrue, string trouble) => isTrue ? [trouble] : [];

    public static string Hue(int node) => "hue-" + (node % Hues).ToString(CultureInfo.InvariantCulture);

    public string Count(long number) => (View.IsExact ? "" : "about ") + number.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>The version of a build with only the first 7 digits of its commit.</summary>
    public static string Short(string version) => version.IndexOf('+', StringComparison.Ordinal) is var plus and >= 0 && version.Length > plus + 8 ? version[..(plus + 8)] : version;

    public static string Offset(double? milliseconds) => milliseconds is { } offset ? string.Create(CultureInfo.InvariantCulture, $"{offset:+0;-0;0} ms") : "not measured";
}
