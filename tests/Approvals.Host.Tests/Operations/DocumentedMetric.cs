using System.Diagnostics.Metrics;
using Approvals.Host.Tests.Deploy;

namespace Approvals.Host.Tests.Operations;

/// <summary>One row of the tables in <c>docs/reference/metrics-reference.md</c>.</summary>
internal sealed record DocumentedMetric(string Name, string Type, string Unit, IReadOnlyList<string> Labels)
{
    /// <summary>The names of its series in an export.</summary>
    public IEnumerable<string> Series => Type == "histogram" ? [Name + "_bucket", Name + "_sum", Name + "_count"] : [Name];

    public static IReadOnlyList<DocumentedMetric> Read() =>
    [
        .. new MarkdownPage("docs/reference/metrics-reference.md").Rows("Metric")
            .Select(cells => new DocumentedMetric(cells[0].Trim('`'), cells[1], cells[2], [.. cells[3].Split(',', StringSplitOptions.TrimEntries).Select(label => label.Trim('`'))])),
    ];

    /// <summary>The name follows the rule of Prometheus: the unit at the end, and after it "total" for a counter.</summary>
    public static DocumentedMetric Of(Instrument instrument)
    {
        var kind = instrument.GetType().Name;
        var type = kind.StartsWith("Histogram", StringComparison.Ordinal) ? "histogram" : kind.Contains("Counter", StringComparison.Ordinal) && !kind.Contains("UpDown", StringComparison.Ordinal) ? "counter" : "gauge";
        return Of(instrument.Name, type, instrument.Unit);
    }

    /// <param name="name">The instrument's name, with dots.</param>
    /// <param name="symbol">The instrument's unit, such as <c>ms</c>.</param>
    public static DocumentedMetric Of(string name, string type, string? symbol)
    {
        var unit = symbol switch
        {
            "s" => "seconds",
            "ms" => "milliseconds",
            "By" => "bytes",
            _ => null,
        };
        return new DocumentedMetric(name.Replace('.', '_') + (unit is null ? "" : "_" + unit) + (type == "counter" ? "_total" : ""), type, unit ?? "count", []);
    }

    public override string ToString() => $"{Name} {Type} {Unit}";
}
