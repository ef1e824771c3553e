using System.Text.Json.Serialization;

namespace Approvals.Domain.Requests;

/// <summary>What a workflow runs under an approval, and why it asks again. The server cannot verify this report.</summary>
/// <remarks>It is not in the context, because programs compare the hash of the context with their own.</remarks>
public sealed record Execution
{
    /// <summary>The commands in dependency order. Approvers read them in the description.</summary>
    public IReadOnlyList<JobCommand>? Commands { get; init; }

    /// <summary>The first of the pinned files that have changed during the run.</summary>
    public IReadOnlyList<string>? ChangedFiles { get; init; }

    /// <summary>The number of changed files that <see cref="ChangedFiles"/> leaves out.</summary>
    public int? MoreChangedFiles { get; init; }

    /// <summary>True if the context has outputs of earlier jobs, such as the metrics of a model.</summary>
    public bool? ContextHasOutputs { get; init; }

    /// <summary>The jobs whose commands were interrupted under an earlier approval.</summary>
    public IReadOnlyList<string>? InterruptedJobs { get; init; }

    [JsonIgnore]
    public bool HasChangedFiles => ChangedFiles is { Count: > 0 };

    /// <summary>The outputs may describe files that have been replaced, so no rule can approve the request by them.</summary>
    [JsonIgnore]
    public bool HasOutdatedOutputs => HasChangedFiles && ContextHasOutputs == true;
}
