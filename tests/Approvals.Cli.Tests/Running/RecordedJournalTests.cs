using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Running;

/// <summary>Resumes a journal that the CLI of 0.6.0 wrote. Its approval was granted, and then <c>deploy</c> failed.</summary>
[Trait("Tier", "Release")]
public sealed class RecordedJournalTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string RecordedApproval = "01a2e627-2e2e-71cc-8b13-a16bd7e8b408";

    private const string Workflow = """
        id: release
        jobs:
          - { id: train, type: sh, config: { run: echo train >> ran } }
          - { id: gate, type: approval, dependencies: [train], config: { title: Release, approvers: ["group:ops"] } }
          - { id: deploy, type: sh, dependencies: [gate], config: { run: sh deploy.sh } }
        """;

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Repaired_script_asks_again_and_finished_jobs_do_not_repeat(bool hasOnlySuccesses)
    {
        var (_, earlier) = await scripts.ApproveAfterAsync("approvals request --title Release --approver group:ops --wait", "true");
        var records = await ReadRecordsAsync(earlier);
        // The keys of the requests depend on the run, and both cases use one server.
        records[0]["run"] = $"{Guid.NewGuid()}";
        if (hasOnlySuccesses)
            ReduceToFormatBefore060(records);
        scripts.Folder.Write("run.jsonl", string.Concat(records.Select(record => record.ToJsonString() + "\n")));
        scripts.Folder.Write("w.yaml", Workflow);
        scripts.Folder.Write("deploy.sh", "echo deploy >> ran");

        using var resumed = scripts.Start("approvals workflow run w.yaml --journal run.jsonl");
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(resumed, earlier));

        (await resumed.EndAsync()).Exit.ShouldBe(0, resumed.Error);
        (await File.ReadAllTextAsync(scripts.Folder.PathOf("ran"))).ShouldBe("deploy\n");
    }

    private static async Task<List<JsonObject>> ReadRecordsAsync(string approval)
    {
        var lines = await File.ReadAllLinesAsync(Path.Combine(Built.Root, "tests/Approvals.Cli.Tests/Golden/journal-0.6.0.jsonl"));
        return [.. lines.Select(line => JsonNode.Parse(line.Replace(RecordedApproval, approval, StringComparison.Ordinal))!.AsObject())];
    }

    /// <summary>Versions 0.4.0 and 0.5.0 wrote a shorter header, and recorded only the jobs that succeeded.</summary>
    private static void ReduceToFormatBefore060(List<JsonObject> records)
    {
        records[0].Remove("untimed");
        records.RemoveAll(record => (string?)record["job"] == "");
    }
}
