using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>
/// Cuts a journal of a released CLI after each record, and resumes it with this CLI.
/// Run with UPDATE_GOLDEN=1 after an intended change.
/// </summary>
[Trait("Tier", "Release")]
public sealed class ReleasedJournalTests(RealService service) : IClassFixture<RealService>
{
    private static readonly string Golden = Path.Combine(Built.Root, "tests/Approvals.Cli.Tests/Golden/released-journals.txt");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Journal_that_is_cut_after_any_record_resumes_as_in_the_golden_file(bool isOfPreviousRelease)
    {
        var server = isOfPreviousRelease ? ReleasedServer.Previous : ReleasedServer.Predecessor;
        var cli = Path.Combine(Path.GetDirectoryName(server)!, "cli", "approvals");
        var text = string.Join('\n', await ResumeEachCutAsync(cli));
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            await File.WriteAllTextAsync(Golden, text);
        var expected = await File.ReadAllTextAsync(Golden);
        // The message about the whole text is truncated, so a cut that differs is reported first.
        foreach (var (found, wanted) in text.Split("\n\n").Zip(expected.Split("\n\n")))
            found.ShouldBe(wanted);
        text.ShouldBe(expected);
    }

    private async Task<string[]> ResumeEachCutAsync(string cli)
    {
        using var whole = new ReleasedWorkflowRun(service);
        var records = await whole.WriteJournalAsync(cli, int.MaxValue);
        var cuts = new string[records.Length];
        await Parallel.ForAsync(0, records.Length, new ParallelOptions { MaxDegreeOfParallelism = 3 }, async (last, _) =>
        {
            using var run = new ReleasedWorkflowRun(service);
            var kept = await run.WriteJournalAsync(cli, last + 1);
            kept.Select(Describe).ShouldBe(records.Take(last + 1).Select(Describe));
            cuts[last] = $"== Cut after record {last + 1}: {Describe(kept[last])}\n{await run.ResumeAsync()}";
        });
        return cuts;
    }

    private static string Describe(string line)
    {
        var record = JsonNode.Parse(line)!.AsObject();
        if (record.ContainsKey("workflow"))
            return "header";
        if (record.ContainsKey("files"))
            return $"{record["job"]} succeeded, with its files";
        if ((string)record["job"]! != "")
            return $"{record["job"]} succeeded";
        var (kind, value) = record.Single(member => member.Key != "job");
        return $"{(value is JsonObject ? value["job"] : value)} {kind}";
    }
}
