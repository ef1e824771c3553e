using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Approvals.Testing;

namespace Approvals.Client.Tests.Support;

/// <summary>The directory of one run: its workflow, the programs of its jobs, which log that they ran, and the journal.</summary>
internal sealed class WorkerRun
{
    private const string Journal = "run-4711.journal";

    private const string Script = """
        #!/bin/sh
        exec 9> running
        flock -n 9 || touch overlapped
        trap 'touch terminated; exit 1' TERM
        flock "hold-$APPROVALS_JOB_ID" true &
        echo "$APPROVALS_JOB_ID $APPROVALS_JOB_INPUTS" >> ran
        wait

        """;

    private static readonly string[] CliArguments =
        ["workflow", "run", "deployment.json", "--journal", Journal, "--command", "build=./build.sh", "--command", "deploy=./deploy.sh"];

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-worker-").FullName;
    private readonly ConcurrentQueue<string> lines = new();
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
            File.WriteAllText(PathOf(program), Script);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(PathOf(program), UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    public string WorkflowId { get; } = Guid.NewGuid().ToString();

    /// <summary>True to start <c>approvals workflow run</c> instead of the README's worker.</summary>
    public bool UsesCli { get; init; }

    public bool HasReceivedSigterm => File.Exists(PathOf("terminated"));

    /// <returns>The exit code.</returns>
    public static async Task<int> StopAsync(Process worker, string signal)
    {
        using var kill = Process.Start("sh", ["-c", $"kill -{signal} {worker.Id}"]);
        await Eventually.Async(() => worker.HasExited);
        return worker.ExitCode;
    }

    public Process Start(string build = "41", string runId = "4711")
    {
        var start = UsesCli
            ? new ProcessStartInfo(TestedPrograms.Cli, [.. CliArguments, "--run-id", "4711"])
            : new ProcessStartInfo("dotnet", [typeof(WorkerRun).Assembly.Location, build, runId]);
        start.WorkingDirectory = directory;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.Environment["APPROVALS_URL"] = service.Address.ToString();
        start.Environment["APPROVALS_TOKEN"] = ServiceProcess.TokenOf("ci", "requester");
        var process = Process.Start(start)!;
        process.OutputDataReceived += (_, line) => lines.Enqueue(line.Data ?? "");
        process.ErrorDataReceived += (_, line) => lines.Enqueue(line.Data ?? "");
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    /// <summary>Keeps the command of a job running until the result is disposed.</summary>
    public FileStream Hold(string job) => new(PathOf($"hold-{job}"), FileMode.Create, FileAccess.Write, FileShare.None);

    public bool HasPrinted(string start) => lines.Any(line => line.StartsWith(start, StringComparison.Ordinal));

    /// <summary>The jobs that ran, in this order.</summary>
    public string[] Ran() => [.. LinesOf("ran").Select(line => line.Split(' ')[0])];

    /// <summary>The jobs whose success is in the journal.</summary>
    public HashSet<string> Recorded() => [.. Records().Select(record => (string)record["job"]!)];

    public int StartsOf(string job) => Records().Count(record => (string?)record["started"]?["job"] == job);

    public void ShouldHaveUsedEachApprovalOnce()
    {
        File.Exists(PathOf("overlapped")).ShouldBeFalse();
        var approvals = LinesOf("ran").Select(line => line.Split(' ', 2))
            .Where(fields => fields[0] is "deploy" or "announce")
            .Select(fields => (Guid)JsonNode.Parse(fields[1])![0]!["approvalId"]!);
        approvals.ShouldBeUnique();
    }

    private IEnumerable<JsonNode> Records() => LinesOf(Journal).Skip(1).Select(line => JsonNode.Parse(line)!);

    private string[] LinesOf(string file) => File.Exists(PathOf(file)) ? File.ReadAllText(PathOf(file)).Split('\n')[..^1] : [];

    private string PathOf(string file) => Path.Combine(directory, file);
}
