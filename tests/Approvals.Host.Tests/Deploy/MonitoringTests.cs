using Approvals.Host.Tests.Operations;

namespace Approvals.Host.Tests.Deploy;

public sealed class MonitoringTests
{
    /// <summary>Series that do not come from the service: of Prometheus itself, and of the blackbox exporter.</summary>
    private static readonly string[] OfOthers = ["up", "probe_ssl_earliest_cert_expiry", "probe_success"];

    /// <summary>
    /// The names are those in the metrics reference. <see cref="MetricsTests"/> compares these with what the service exports.
    /// </summary>
    [Fact]
    public void Every_metric_of_the_alerts_and_the_dashboard_exists() =>
        Monitoring.Metrics.Except(OfOthers, StringComparer.Ordinal).Except(DocumentedMetric.Read().SelectMany(metric => metric.Series), StringComparer.Ordinal).ShouldBeEmpty();

    [Fact]
    public void Every_alert_leads_to_a_heading_of_a_troubleshooting_page()
    {
        var pages = new List<string> { "docs/operate/troubleshooting.md", "docs/troubleshoot/nobody-notified.md" };
        Monitoring.Runbooks.Select(link => link.Split('#'))
            .ShouldAllBe(link => pages.Contains(link[0]) && new MarkdownPage(link[0]).Anchors.Contains(link[1]));
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Prometheus_understands_every_query_of_the_dashboard()
    {
        using var command = new Command();
        var rules = Monitoring.Queries.Select((query, at) => $"      - {{ record: \"panel:{at}\", expr: '{query}' }}\n");
        command.Write("queries.yml", "groups:\n  - name: dashboard\n    rules:\n" + string.Concat(rules));
        await command.SucceedAsync("promtool", "check", "rules", "queries.yml");
    }

    [Fact]
    public void Panels_of_the_dashboard_have_ids_of_their_own_and_do_not_overlap()
    {
        Monitoring.Panels.Select(panel => (int)panel["id"]!).ShouldBeUnique();
        var places = Monitoring.Panels.SelectMany(panel =>
        {
            var (x, y, width, height) = ((int)panel["gridPos"]!["x"]!, (int)panel["gridPos"]!["y"]!, (int)panel["gridPos"]!["w"]!, (int)panel["gridPos"]!["h"]!);
            return from column in Enumerable.Range(x, width) from row in Enumerable.Range(y, height) select (column, row);
        }).ToList();
        places.ShouldBeUnique();
        places.Max(place => place.column).ShouldBeLessThan(24);
    }
}
