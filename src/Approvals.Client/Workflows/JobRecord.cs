using System.Text.Json;

namespace Approvals.Client.Workflows;

/// <summary>A line of the journal after the first: a job that has succeeded, or one of the other events.</summary>
/// <param name="Job">Empty for the other events, so that versions before 0.6.0 do not count any real job as finished.</param>
/// <param name="Approvals">The request of each approval job that the job ran under. Versions before 0.3.0 omit and ignore it.</param>
internal sealed record JobRecord(string Job = "", JsonElement? Output = null, IReadOnlyDictionary<string, Guid>? Approvals = null)
{
    /// <inheritdoc cref="JobResult.WrappedOutput"/>
    public JsonElement? WrappedOutput { get; init; }

    /// <summary>The digests of the job's files at its end. See <see cref="OutputFiles"/>.</summary>
    public Dictionary<string, string>? Files { get; init; }

    public SubjectRecord? Asking { get; init; }

    public RequestRecord? Requested { get; init; }

    public StartRecord? Started { get; init; }

    public ProcessRecord? Process { get; init; }

    /// <summary>The ID of a job whose command has failed without an interruption.</summary>
    public string? Failed { get; init; }

    public JobResult ToResult() => JobResult.Success(Output) with { WrappedOutput = WrappedOutput };
}
