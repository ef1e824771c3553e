using System.Diagnostics;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Client.Tests;

/// <summary>The worker program of README, which is Worker.cs, as a process of its own.</summary>
[Collection(WithService.Name)]
[Trait("Tier", "System")]
public sealed class WorkerTests(ServiceProcess service, ITestOutputHelper output)
{
    [Fact]
    public async Task Worker_in_README_has_at_most_15_lines_and_runs_a_workflow()
    {
        var root = ServiceProcess.Metadata("Root");
        var program = (await File.ReadAllTextAsync(Path.Combine(root, "tests", "Approvals.Client.Tests", "Worker.cs"))).Trim();
        (await File.ReadAllTextAsync(Path.Combine(root, "README.md"))).ShouldContain("```csharp\n" + program + "\n```");
        program.Split('\n').Length.ShouldBeLessThanOrEqualTo(15);

        var run = new WorkerRun(service);
        await CompleteAsync(run, () => null);
        run.Ran().ShouldBe(["build", "test", "deploy", "announce"]);
    }

    [Fact]
    [Trait("Kind", "Property")]
    public async Task Worker_killed_at_random_moments_asks_for_no_approval_twice_and_repeats_no_recorded_job()
    {
        var kills = Rounds.Of(5);
        var seed = Rounds.Seed();
        output.WriteLine($"APPROVALS_SEED={seed}");
        var random = new Random(seed);
        while (kills > 0)
            await CompleteAsync(new WorkerRun(service), () => kills-- > 0 ? random.Next(1, 4) : null);
    }

    /// <summary>Restarts the worker and approves its requests until the workflow is complete.</summary>
    /// <param name="run">The workflow.</param>
    /// <param name="nextKill">
    /// The number of steps after which the next process is killed, or null to let it finish. A step is a job that ran or a request that was created.
    /// </param>
    private async Task CompleteAsync(WorkerRun run, Func<int?> nextKill)
    {
        var ann = service.ClientOf("ann", "approver");
        for (var isComplete = false; !isComplete;)
        {
            var (recorded, before) = (run.Recorded(), run.Ran().Length);
            var lastStep = before + (await RequestsAsync(run.WorkflowId)).Count + nextKill();
            using var worker = run.Start();
            await Eventually.Async(async () =>
            {
                var requests = await RequestsAsync(run.WorkflowId);
                // Checked before approving, so that a kill can hit a worker that is waiting.
                if (worker.HasExited || run.Ran().Length + requests.Count >= lastStep)
                    return true;
                foreach (var request in requests.Where(request => request.Status == ApprovalStatus.Pending))
                    await ann.ApproveAsync(request.Id);
                return false;
            }, TimeSpan.FromSeconds(120), "the workflow made no progress");
            isComplete = worker.HasExited;
            if (isComplete)
                worker.ExitCode.ShouldBe(0);
            worker.Kill();
            await worker.WaitForExitAsync();
            run.Ran().Skip(before).ShouldNotContain(job => recorded.Contains(job));
        }

        run.Ran().Distinct().ShouldBe(["build", "test", "deploy", "announce"]);
        (await RequestsAsync(run.WorkflowId)).Select(approval => approval.JobId).ShouldBe(["approval", "release"], ignoreOrder: true);
    }

    private async Task<List<Approval>> RequestsAsync(string workflowId)
    {
        var client = service.ClientOf("ci", "requester");
        var found = new List<Approval>();
        await foreach (var approval in client.PendingAsync(new PendingQuery(WorkflowId: workflowId)))
            found.Add(approval);
        await foreach (var approval in client.HistoryAsync(new HistoryQuery(WorkflowId: workflowId)))
            found.Add(approval);
        return found;
    }

    /// <summary>The directory of one run: its workflow, the programs of its jobs, which log that they ran, and the journal.</summary>
    private sealed class WorkerRun
    {
        private readonly string directory = Directory.CreateTempSubdirectory("approvals-worker-").FullName;
        private readonly ServiceProcess service;

        public WorkerRun(ServiceProcess service)
        {
            this.service = service;
            ProcessReaper.Remove(directory);
            File.WriteAllText(PathOf("deployment.json"), $$$"""
                {"id": "{{{WorkflowId}}}", "jobs": [
                  {"id": "build", "type": "build"},
                  {"id": "test", "type": "build", "dependencies": ["build"]},
                  {"id": "approval", "type": "approval", "dependencies": ["test"], "config": {"title": "Deploy?", "approvers": ["user:ann"]}},
                  {"id": "deploy", "type": "deploy", "dependencies": ["approval"]},
                  {"id": "release", "type": "approval", "dependencies": ["deploy"], "config": {"title": "Release?", "approvers": ["user:ann"]}},
                  {"id": "announce", "type": "deploy", "dependencies": ["release"]}]}
                """);
            foreach (var program in new[] { "build.sh", "deploy.sh" })
            {
                File.WriteAllText(PathOf(program), "#!/bin/sh\necho $APPROVALS_JOB_ID >> ran\n");
                if (!OperatingSystem.IsWindows())
                    File.SetUnixFileMode(PathOf(program), UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            }
        }

        public string WorkflowId { get; } = Guid.NewGuid().ToString();

        public Process Start()
        {
            var start = new ProcessStartInfo("dotnet", [typeof(WorkerTests).Assembly.Location, "4711"]) { WorkingDirectory = directory };
            start.Environment["APPROVALS_URL"] = service.Address.ToString();
            start.Environment["APPROVALS_TOKEN"] = ServiceProcess.TokenOf("ci", "requester");
            return Process.Start(start)!;
        }

        /// <summary>The jobs that ran, in this order.</summary>
        public string[] Ran() => File.Exists(PathOf("ran")) ? File.ReadAllLines(PathOf("ran")) : [];

        /// <summary>The jobs whose success is in the journal.</summary>
        public HashSet<string> Recorded() => !File.Exists(PathOf("deployment-4711.journal"))
            ? new(StringComparer.Ordinal)
            : File.ReadAllText(PathOf("deployment-4711.journal")).Split('\n')[..^1].Skip(1).Select(line => JsonElement.Parse(line).GetProperty("job").GetString()!).ToHashSet(StringComparer.Ordinal);

        private string PathOf(string file) => Path.Combine(directory, file);
    }
}
