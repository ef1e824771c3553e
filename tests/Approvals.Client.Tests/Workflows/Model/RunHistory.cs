using System.Text.Json;
using Approvals.Application.Health;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>One workflow and its journal, run by several processes in turn. Nobody kills the last one.</summary>
internal sealed class RunHistory : IDisposable
{
    private const int MaxProcesses = 4;

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-model-");
    private readonly Random dice;

    public RunHistory(int seed, People people, Uri server)
    {
        dice = new Random(seed);
        (People, Server) = (people, server);
        IsQuiet = Roll(8) == 0;
        Graph = new RandomWorkflow(dice, people.Policy, IsQuiet);
        Oracle = new RunOracle(Graph);
        foreach (var job in Graph.Workflow.Jobs)
            Oracle.Note("graph", $"{job.Id} after [{string.Join(' ', job.Dependencies)}] {job.Config} repeats: {job.SafeToRepeat}");
        foreach (var job in Graph.Commands)
            File.WriteAllText(ScriptOf(job), "true");
    }

    public People People { get; }

    public Uri Server { get; }

    /// <summary>True if every request is approved, and nothing goes wrong except kills.</summary>
    public bool IsQuiet { get; }

    public RandomWorkflow Graph { get; }

    public RunOracle Oracle { get; }

    public string JournalFile => Path.Combine(folder.FullName, "journal");

    public string ScriptOf(Job job) => Path.Combine(folder.FullName, $"{job.Id}.sh");

    /// <returns>A random number from 0, below the limit.</returns>
    public int Roll(int limit)
    {
        lock (dice)
            return dice.Next(limit);
    }

    public async Task RunAsync()
    {
        WorkflowResult? result = null;
        for (var left = Roll(MaxProcesses); left >= 0; left--)
        {
            Oracle.BeginProcess(FinishedJobs());
            using var process = new RunnerProcess(this, mayBeKilled: left > 0);
            result = await process.RunAsync(askAgain: !IsQuiet && Roll(2) == 0);
            Oracle.Violations.ShouldBeEmpty();
        }

        CheckResult(result.ShouldNotBeNull());
    }

    public void Dispose() => folder.Delete(recursive: true);

    private void CheckResult(WorkflowResult result)
    {
        foreach (var (job, ended) in result.Jobs.Where(job => job.Value.Status != JobStatus.Succeeded))
        {
            ended.Reason.ShouldNotBeNullOrEmpty($"{job} must say why it did not succeed");
            IsQuiet.ShouldBeFalse($"nothing went wrong, but {job} did not succeed: {ended.Reason}");
        }

        foreach (var job in Graph.Commands.Where(job => result.Jobs[job.Id].Status == JobStatus.Succeeded))
            Oracle.HasSucceeded(job.Id).ShouldBeTrue($"{job.Id} is reported as succeeded, but has not");
    }

    /// <summary>Reads the journal without the runner's code. Only the line of a success names a job at its top level.</summary>
    private HashSet<string> FinishedJobs()
    {
        var text = File.Exists(JournalFile) ? File.ReadAllText(JournalFile) : "";
        var lines = text.Split('\n').SkipLast(1).Skip(1);
        return [.. lines.Select(line => JsonElement.Parse(line).GetProperty("job").GetString()!).Where(job => job.Length > 0)];
    }
}
