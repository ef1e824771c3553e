using System.Text.Json;

namespace Approvals.Client.Workflows;

/// <summary>A job that has succeeded.</summary>
/// <param name="Approvals">The request of each approval job that the job ran under. Empty in a journal from before 0.3.0.</param>
internal sealed record SuccessRecord(string Job, JsonElement? Output, IReadOnlyDictionary<string, Guid> Approvals) : JournalRecord
{
    /// <inheritdoc cref="JobResult.WrappedOutput"/>
    public JsonElement? WrappedOutput { get; init; }

    /// <summary>The digests of the job's files at its end. See <see cref="OutputFiles"/>.</summary>
    public Dictionary<string, string>? Files { get; init; }

    public JobResult ToResult() => JobResult.Success(Output) with { WrappedOutput = WrappedOutput };
}
