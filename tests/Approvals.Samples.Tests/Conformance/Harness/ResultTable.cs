using System.Text.Json;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>Writes <c>TestResults/conformance.md</c>. It keeps the rows of other consumers, because the tiers run separately.</summary>
internal static class ResultTable
{
    private static readonly string TableFile = Path.Combine(LiveService.Root, "TestResults", "conformance.md");

    public static async Task RecordAsync(string consumer, IEnumerable<ScenarioResult> results)
    {
        var scenarios = Enum.GetNames<Scenario>().Select(Heading).ToArray();
        string[] header = [Row("Consumer", scenarios), Row("---", scenarios.Select(_ => "---"))];
        var earlier = File.Exists(TableFile) ? await File.ReadAllLinesAsync(TableFile) : [];
        var rows = earlier.Skip(header.Length)
            .Where(row => !row.StartsWith($"| {consumer} |", StringComparison.Ordinal))
            .Append(Row(consumer, results.Select(CellOf)))
            .Order(StringComparer.OrdinalIgnoreCase);
        Directory.CreateDirectory(Path.GetDirectoryName(TableFile)!);
        await File.WriteAllLinesAsync(TableFile, [.. header, .. rows]);
    }

    private static string CellOf(ScenarioResult result) =>
        result.Exemption is { } reason ? $"n/a: {reason}" : result.Failure is null ? "pass" : "**FAIL**";

    private static string Heading(string scenario) =>
        scenario[0] + JsonNamingPolicy.KebabCaseLower.ConvertName(scenario)[1..].Replace('-', ' ');

    private static string Row(string first, IEnumerable<string> cells) => $"| {first} | {string.Join(" | ", cells)} |";
}
