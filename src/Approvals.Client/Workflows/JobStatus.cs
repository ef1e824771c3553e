using System.Text.Json.Serialization;

namespace Approvals.Client.Workflows;

/// <summary>How a job ended.</summary>
public enum JobStatus
{
    /// <summary>The jobs that depend on this one can start.</summary>
    [JsonStringEnumMemberName("succeeded")]
    Succeeded,

    /// <summary>The handler reported a failure or threw an exception.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>A job that this job depends on did not succeed, or no job can use the approval of this job any more.</summary>
    [JsonStringEnumMemberName("skipped")]
    Skipped,
}
