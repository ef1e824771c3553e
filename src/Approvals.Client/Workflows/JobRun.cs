using System.Security.Cryptography;
using System.Text.Json;

namespace Approvals.Client.Workflows;

/// <summary>One job within one run of a workflow.</summary>
/// <param name="WorkflowId">The id of the workflow.</param>
/// <param name="RunId">Identifies this run of the workflow; the same after a restart of the process.</param>
/// <param name="Job">The job to run.</param>
/// <param name="Dependencies">The results of the jobs that this one depends on, by <see cref="Job.Id"/>; all of them succeeded.</param>
public sealed record JobRun(string WorkflowId, string RunId, Job Job, IReadOnlyDictionary<string, JobResult> Dependencies)
{
    /// <summary>
    /// The same for every attempt of this job in this run, and different for all others: <c>job-</c> and the lower-case hex SHA-256 of workflow, run and
    /// job as a JSON array. Joining the three texts with a separator could give two jobs the same key.
    /// </summary>
    public string IdempotencyKey => KeyOf(WorkflowId, RunId, Job.Id);

    internal Action<string>? Reporter { get; init; }

    /// <summary>Receives the lines that the job's program prints.</summary>
    internal IProgress<JobProgress>? Output { get; init; }

    /// <summary>For an approval job, cancelled when no job can use the approval any more.</summary>
    internal CancellationToken Unneeded { get; init; }

    /// <summary>Null if the program calls a handler itself.</summary>
    internal ApprovalScope? Scope { get; init; }

    /// <summary>Tells the orchestrator that this job is an approval, and returns the run with its <see cref="Scope"/>.</summary>
    internal Func<ApprovalJobHandler, JobRun, JobRun>? AsApproval { get; init; }

    /// <summary>Receives the output of the approval, which a handler that wraps the approval's handler may not pass on.</summary>
    internal Action<JsonElement>? OnApproved { get; init; }

    /// <summary>Null if the program calls a handler itself.</summary>
    internal CommandAttempt? Attempt { get; init; }

    /// <summary>Tells people what the job does or waits for. The text appears with the other progress of the workflow.</summary>
    /// <param name="message">One line.</param>
    public void Report(string message) => Reporter?.Invoke(message);

    internal static string KeyOf(params string[] parts) =>
        "job-" + Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(parts, WorkflowJson.Default.StringArray)));
}
