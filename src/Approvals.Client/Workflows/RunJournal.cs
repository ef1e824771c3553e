using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Approvals.Client.Workflows;

/// <summary>
/// The results of one run, as a file of JSON lines: first the run, then each job that succeeded. A line counts when it is complete, so that a process can be
/// killed at any moment.
/// </summary>
internal sealed class RunJournal : IDisposable
{
    private readonly Lock gate = new();
    private readonly FileStream? file;
    private readonly Dictionary<string, JobResult> succeeded = new(StringComparer.Ordinal);
    private readonly List<JobRecord> restored = [];

    private RunJournal(FileStream? file, string runId) => (this.file, RunId) = (file, runId);

    public string RunId { get; }

    /// <summary>The key with which the run collects its approvals. Only a process that has the same journal can use them again.</summary>
    public string Collector { get; private init; } = Guid.NewGuid().ToString("N");

    /// <summary>True if a version before 0.4.0 began the journal.</summary>
    public bool IsOfEarlierVersion { get; private init; }

    /// <summary>The records that earlier processes wrote, oldest first.</summary>
    public IReadOnlyList<JobRecord> Restored => restored;

    /// <param name="path">Null for a run that is not kept.</param>
    /// <param name="runId">Null for the run of the file, or a random one.</param>
    /// <exception cref="IOException">The file cannot be read or written, another process uses it, or it belongs to another run or to other jobs.</exception>
    public static RunJournal Open(string? path, Workflow workflow, string? runId)
    {
        if (path is null)
            return new RunJournal(null, runId ?? NewRunId());
        var opened = OpenExclusively(path);
        try
        {
            return Read(opened, workflow, runId);
        }
        catch (Exception failure)
        {
            opened.Dispose();
            throw failure is JsonException ? new IOException($"{path} is not a valid workflow journal.", failure) : failure;
        }
    }

    /// <summary>The result of a job that has succeeded in this run; null for the others.</summary>
    public JobResult? Find(string jobId)
    {
        lock (gate)
            return succeeded.GetValueOrDefault(jobId);
    }

    /// <summary>Returns when the result is on the disk.</summary>
    public void Append(string jobId, JobResult result, IReadOnlyDictionary<string, Guid> approvals)
    {
        lock (gate)
        {
            Write(new JobRecord(jobId, result.Output, approvals.Count == 0 ? null : approvals), WorkflowJson.Default.JobRecord);
            succeeded[jobId] = result;
        }
    }

    public void Dispose() => file?.Dispose();

    private static FileStream OpenExclusively(string path)
    {
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException locked) when (locked.GetType() == typeof(IOException) && File.Exists(path))
        {
            throw new IOException($"The journal {path} cannot be opened. Check whether another run is using it.", locked);
        }
    }

    private static RunJournal Read(FileStream opened, Workflow workflow, string? runId)
    {
        var bytes = new byte[opened.Length];
        opened.ReadExactly(bytes);
        var length = bytes.AsSpan().LastIndexOf((byte)'\n') + 1;
        var lines = Encoding.UTF8.GetString(bytes, 0, length).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        if (lines.Length == 0)
        {
            if (!IsStartOfJournal(bytes))
                throw new JsonException("The file has no complete line.");
            CutAfter(opened, 0);
            // The run id is on the disk before the first job starts, because the approvals are asked for under it.
            var started = new RunJournal(opened, runId ?? NewRunId());
            var header = new RunRecord(workflow.Id, started.RunId, WorkflowHash.OfText(workflow), WorkflowHash.OfDefinition(workflow));
            started.Write(header with { Collector = started.Collector }, WorkflowJson.Default.RunRecord);
            return started;
        }

        var run = JsonSerializer.Deserialize(lines[0], WorkflowJson.Default.RunRecord)!;
        if (run.Workflow != workflow.Id || (runId is not null && run.Run != runId))
            throw new IOException($"{opened.Name} is the journal for run '{run.Run}' of workflow '{run.Workflow}'. Use a different file for each run.");
        // Because people approved the jobs as they were, changed jobs need another approval.
        if (run.Jobs != WorkflowHash.OfText(workflow) && run.Definition != WorkflowHash.OfDefinition(workflow))
            throw new IOException($"The jobs in workflow '{run.Workflow}' have changed since {opened.Name} was created. Use a new file to request the approvals again.");
        var journal = new RunJournal(opened, run.Run)
        {
            Collector = run.Collector ?? $"journal-{run.Jobs}",
            IsOfEarlierVersion = run.Collector is null,
        };
        journal.restored.AddRange(lines.Skip(1).Select(line => JsonSerializer.Deserialize(line, WorkflowJson.Default.JobRecord)!));
        foreach (var job in journal.restored)
            journal.succeeded[job.Job] = JobResult.Success(job.Output);
        CutAfter(opened, length);
        return journal;
    }

    /// <summary>Removes the line without an end that a process leaves when it is killed while it writes.</summary>
    private static void CutAfter(FileStream opened, int length)
    {
        opened.SetLength(length);
        opened.Position = length;
    }

    /// <summary>Whether a file without a complete line can be the journal of a process that was killed while it wrote the first line.</summary>
    private static bool IsStartOfJournal(ReadOnlySpan<byte> bytes)
    {
        var start = """{"workflow":"""u8;
        return bytes.StartsWith(start) || start.StartsWith(bytes);
    }

    private static string NewRunId() => Guid.CreateVersion7().ToString();

    private void Write<T>(T record, JsonTypeInfo<T> json)
    {
        if (file is null)
            return;
        file.Write([.. JsonSerializer.SerializeToUtf8Bytes(record, json), (byte)'\n']);
        file.Flush(flushToDisk: true);
    }
}
