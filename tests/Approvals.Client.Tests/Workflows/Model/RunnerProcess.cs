using System.Text.Json;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>
/// One run of the orchestrator that can be killed. Every call to the server and every step of a command first asks whether the process
/// is alive. A dead process has no further effect, and the journal loses what it wrote after its death.
/// </summary>
internal sealed class RunnerProcess : IProgress<JobProgress>, IDisposable
{
    /// <summary>About the size of a whole journal, and the number of effects of a whole run.</summary>
    private const int JournalBytes = 3000, Effects = 40;

    private readonly RunHistory history;
    private readonly Surroundings surroundings;
    private readonly CancellationTokenSource killed = new();
    private readonly Lock sync = new();
    private readonly long lengthLimit = long.MaxValue;
    private int effectsLeft = int.MaxValue;
    private long? lengthAtDeath;

    /// <param name="mayBeKilled">Such a process dies after a random journal write, or before a random effect.</param>
    public RunnerProcess(RunHistory history, bool mayBeKilled)
    {
        this.history = history;
        surroundings = new Surroundings(history);
        if (mayBeKilled && history.Roll(2) == 0)
            lengthLimit = JournalLength + history.Roll(JournalBytes);
        else if (mayBeKilled)
            effectsLeft = history.Roll(Effects);
    }

    private RunOracle Oracle => history.Oracle;

    private long JournalLength => new FileInfo(history.JournalFile) is { Exists: true } file ? file.Length : 0;

    /// <returns>Null if the process was killed.</returns>
    public async Task<WorkflowResult?> RunAsync(bool askAgain)
    {
        await surroundings.DisturbAsync();
        using var http = new HttpClient(new Network(this)) { BaseAddress = history.Server };
        var options = new ApprovalsClientOptions { ApiKey = history.People.RequesterToken, BaseDelay = TimeSpan.FromMilliseconds(5) };
        var orchestrator = new WorkflowOrchestrator(new() { JournalFile = history.JournalFile, AskAgain = askAgain, Progress = this });
        orchestrator.RegisterHandler(RandomWorkflow.GateType, new ApprovalJobHandler(new ApprovalsClient(http, options)));
        foreach (var job in history.Graph.Commands)
            orchestrator.RegisterHandler(job.Type, new Command(this, new CommandJobHandler("sh", history.ScriptOf(job))));

        Oracle.Note("run", $"askAgain: {askAgain}");
        WorkflowResult? result = null;
        try
        {
            result = await orchestrator.ExecuteAsync(history.Graph.Workflow, null, killed.Token).WaitAsync(Eventually.DefaultDeadline);
        }
        catch (OperationCanceledException) when (killed.IsCancellationRequested)
        {
            // The journal is cut below.
        }

        await surroundings.FinishAsync();
        if (lengthAtDeath is not { } length)
            return result;
        await CutJournalAsync(length);
        return null;
    }

    public void Report(JobProgress value)
    {
        if (killed.IsCancellationRequested)
            return;
        Oracle.Note("say", $"{value.JobId} {value.Stage} {value.Message}");
        if (value is { Stage: JobStage.Running, Message: { } line })
            surroundings.Read(line);
    }

    public void Dispose() => killed.Dispose();

    /// <summary>A record that was being written is either complete or torn.</summary>
    private async Task CutJournalAsync(long length)
    {
        var bytes = await File.ReadAllBytesAsync(history.JournalFile);
        var endOfRecord = length == 0 ? 0 : Array.IndexOf(bytes, (byte)'\n', (int)length - 1) + 1;
        var kept = history.Roll(4) == 0 ? (int)length : endOfRecord;
        await File.WriteAllBytesAsync(history.JournalFile, bytes[..kept]);
    }

    /// <summary>Performs an effect unless the process is dead. The lock orders the effect and the death.</summary>
    private void Do(Action effect)
    {
        lock (sync)
        {
            if (lengthAtDeath is null && JournalLength is var length && (length > lengthLimit || effectsLeft-- == 0))
            {
                lengthAtDeath = Math.Min(length, lengthLimit);
                Oracle.Note("kill", $"at byte {lengthAtDeath}");
                _ = killed.CancelAsync();
            }

            killed.Token.ThrowIfCancellationRequested();
            effect();
        }
    }

    private sealed class Network(RunnerProcess process) : HttpMessageHandler
    {
        private static readonly HttpMessageInvoker Connections = new(new SocketsHttpHandler());

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var (path, oracle) = (request.RequestUri!.AbsolutePath, process.Oracle);
            var sentAt = 0;
            process.Do(() => sentAt = oracle.Note("call", $"{request.Method} {path}"));
            // A write that was sent takes effect, even if the process dies before the response.
            var isWrite = request.Method == HttpMethod.Post;
            var response = await Connections.SendAsync(request, isWrite ? CancellationToken.None : cancellationToken);
            if (response.IsSuccessStatusCode && request.Method == HttpMethod.Post && path == "/api/approvals")
            {
                await response.Content.LoadIntoBufferAsync(CancellationToken.None);
                var created = JsonElement.Parse(await response.Content.ReadAsStringAsync(CancellationToken.None));
                oracle.Created(created.GetProperty("id").GetGuid(), created.GetProperty("jobId").GetString()!);
            }

            if (response.IsSuccessStatusCode && path.Split('/') is [.., var id, "start"])
                oracle.Started(Guid.Parse(id), sentAt);
            process.Do(() => oracle.Note("answer", $"{(int)response.StatusCode} to {sentAt}"));
            return response;
        }
    }

    /// <summary>Pins and records like a real command, but starts no process.</summary>
    private sealed class Command(RunnerProcess process, CommandJobHandler real) : IJobHandler, IFileJobHandler
    {
        private IFileJobHandler Files => real;

        public string Describe(Job job) => real.Describe(job);

        public JobPins? Pin(CoveredJobs jobs, CancellationToken cancellationToken) => Files.Pin(jobs, cancellationToken);

        public IEnumerable<string> FindChanges(
            CoveredJobs jobs, IReadOnlyDictionary<string, string> pinned, CancellationToken cancellationToken) =>
            Files.FindChanges(jobs, pinned, cancellationToken);

        public IEnumerable<string> ScriptsOf(Job job) => Files.ScriptsOf(job);

        public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
        {
            run.Attempt!.Begin();
            process.Do(() => process.Oracle.Begin(run.Job, [.. run.Attempt.Requests]));
            await process.surroundings.DisturbAsync();
            var succeeds = process.history.IsQuiet || process.history.Roll(8) > 0;
            process.Do(() => process.Oracle.End(run.Job, succeeds));
            return succeeds ? JobResult.Success() : JobResult.Failure("The deployment failed.");
        }
    }
}
