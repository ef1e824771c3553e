using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace Approvals.Host.Tests.Deploy;

/// <summary>The alert rules and the dashboard.</summary>
internal static partial class Monitoring
{
    private static readonly List<YamlMappingNode> Rules = ReadRules();

    public static IEnumerable<string> Alerts => Rules.Select(rule => Text(rule["alert"]));

    /// <summary>Where the annotation <c>runbook</c> of each alert leads.</summary>
    public static IEnumerable<string> Runbooks => Rules.Select(rule => Text(rule["annotations"]["runbook"]));

    public static IReadOnlyList<JsonObject> Panels =>
        [.. JsonNode.Parse(Repository.Read("deploy/grafana/approvals.json"))!["panels"]!.AsArray().Select(panel => panel!.AsObject()).Where(panel => panel["type"]!.ToString() != "row")];

    /// <summary>The queries of the dashboard, with a value for each of its variables.</summary>
    public static IReadOnlyList<string> Queries =>
        [.. Panels.SelectMany(panel => panel["targets"]!.AsArray()).Select(target => target!["expr"]!.ToString()
            .Replace("$job", "approvals", StringComparison.Ordinal).Replace("$__rate_interval", "1m", StringComparison.Ordinal))];

    public static IEnumerable<string> Metrics => Rules.Select(rule => Text(rule["expr"])).Concat(Queries).SelectMany(query => Metric().Matches(query).Select(match => match.Value)).Distinct(StringComparer.Ordinal);

    private static string Text(YamlNode node) => ((YamlScalarNode)node).Value!;

    private static List<YamlMappingNode> ReadRules()
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(Repository.Read("deploy/prometheus/rules.yml")));
        return [.. ((YamlSequenceNode)stream.Documents[0].RootNode["groups"]).SelectMany(group => (YamlSequenceNode)group["rules"]).Cast<YamlMappingNode>()];
    }

    /// <summary>A name before its labels.</summary>
    [GeneratedRegex(@"[a-z_]+(?=\{)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Metric();
}
