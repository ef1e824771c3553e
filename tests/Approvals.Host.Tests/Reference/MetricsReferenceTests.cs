using System.Text.RegularExpressions;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Operations;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reference;

/// <summary>
/// Generates <c>docs/reference/metrics-reference.md</c>. It reads the source files, because some instruments exist only on
/// PostgreSQL.
/// <see cref="MetricsTests"/> compares the whole page, including the labels, with a running server.
/// </summary>
public sealed partial class MetricsReferenceTests
{
    /// <summary>Instruments do not declare their labels.</summary>
    private static readonly Dictionary<string, string[]> Labels = new(StringComparer.Ordinal)
    {
        ["approvals.actors.dead_letters"] = ["message"],
        ["approvals.actors.restarts"] = ["cause"],
        ["approvals.build.info"] = ["version"],
        ["approvals.channels.crashes"] = ["channel"],
        ["approvals.channels.failing_destinations"] = ["channel"],
        ["approvals.commands"] = ["command", "outcome"],
        ["approvals.database.pool.limit"] = ["pool"],
        ["approvals.database.pool.timeouts"] = ["pool"],
        ["approvals.database.pool.used"] = ["pool"],
        ["approvals.database.pool.waiting"] = ["pool"],
        ["approvals.database.refusing"] = ["calls"],
        ["approvals.database.size"] = ["provider"],
        ["approvals.decisions"] = ["outcome", "cause"],
        ["approvals.deliveries.attempts"] = ["channel", "status"],
        ["approvals.deliveries.dropped"] = ["channel"],
        ["approvals.deliveries.duration"] = ["channel"],
        ["approvals.deliveries.failed"] = ["channel"],
        ["approvals.deliveries.latency"] = ["channel"],
        ["approvals.deliveries.sent"] = ["channel"],
        ["approvals.escalations"] = ["trigger"],
        ["approvals.health.status"] = ["code"],
        ["approvals.results"] = ["environment", "outcome"],
        ["approvals.retention.removed"] = ["kind"],
    };

    [Fact]
    public void Page_is_up_to_date()
    {
        var rows = Directory.EnumerateFiles(Repository.PathOf("src"), "*.cs", SearchOption.AllDirectories).Select(File.ReadAllText)
            .Where(source => source.Contains("using System.Diagnostics.Metrics;", StringComparison.Ordinal))
            .SelectMany(source => Declaration().Matches(source)).Select(RowOf).OrderBy(row => row[0], StringComparer.Ordinal);
        ReferencePage.Verify(
            "reference/metrics-reference.md", ("metrics", ReferencePage.Table(["Metric", "Type", "Unit", "Labels", "Description"], rows)));

        var named = new MarkdownPage("docs/operate/monitoring.md").Rows("Watch").Select(cells => MarkdownPage.Code(cells[0])!).ToList();
        named.ShouldNotBeEmpty();
        named.Except(DocumentedMetric.Read().Select(metric => metric.Name), StringComparer.Ordinal).ShouldBeEmpty("the thresholds must refer to metrics that exist");
    }

    private static string[] RowOf(Match declaration)
    {
        var (method, name) = (declaration.Groups["method"].Value, declaration.Groups["name"].Value);
        var strings = declaration.Groups["string"].Captures.Select(capture => capture.Value).ToList();
        var type = method.EndsWith("Histogram", StringComparison.Ordinal) ? "histogram" : method is "CreateCounter" or "CreateObservableCounter" ? "counter" : "gauge";
        var metric = DocumentedMetric.Of(name, type, strings.Find(text => text is "s" or "ms" or "By"));
        var description = string.Concat(strings.Where(text => text.Contains(' ', StringComparison.Ordinal)));
        description.ShouldNotBeEmpty($"{name} needs a description");
        return [$"`{metric.Name}`", metric.Type, metric.Unit, ReferencePage.CodeList(Labels.GetValueOrDefault(name, [])), description];
    }

    /// <summary>A call whose first argument is an instrument name, with the other string literals in the statement.</summary>
    [GeneratedRegex("""\b(?<method>\w+)(<\w+>)?\(\s*"(?<name>(approvals|process)\.[a-z_.]+)"([^";]|"(?<string>[^"]*)")*;""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Declaration();
}
