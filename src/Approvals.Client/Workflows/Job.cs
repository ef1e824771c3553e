using System.Text.Json;
using System.Text.Json.Serialization;

namespace Approvals.Client.Workflows;

/// <summary>One job of a workflow.</summary>
/// <param name="Id">Unique within the workflow.</param>
/// <param name="Type">Selects the handler that runs the job; see <see cref="WorkflowOrchestrator.RegisterHandler(string, IJobHandler)"/>.</param>
/// <param name="Dependencies">Ids of the jobs that must succeed before this one starts.</param>
/// <param name="Config">The settings for the handler, as JSON. For an <see cref="ApprovalJobHandler"/> the body of the create request.</param>
public sealed record Job(string Id, string Type, IReadOnlyList<string> Dependencies, JsonElement Config = default)
{
    /// <summary>True if the job's command may run again under the same approval after an interruption. Approvers see this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SafeToRepeat { get; init; }
}
