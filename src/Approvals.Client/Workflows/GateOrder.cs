using System.Text.Json;
using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>
/// A run's place in a concurrency group is that of its first gate, whose start is repeated before every later job. If a later gate
/// joined the group too, it would be newer than the first gate of a newer run, and would replace that run.
/// </summary>
internal static class GateOrder
{
    /// <summary>The <c>concurrency</c> to send. A later gate gets a job key, which only replaces that gate in an older run.</summary>
    /// <param name="request">The gate's request, with its workflow ID.</param>
    public static string? ConcurrencyOf(CreateApproval request, JobRun run)
    {
        if (request.Concurrency is not { } value || run.Scope?.EarlierGates.Any(IsInSameGroup) != true)
            return request.Concurrency;
        return JobRun.KeyOf(run.WorkflowId, run.Job.Id, "concurrency", value);

        bool IsInSameGroup(Job gate) =>
            ApprovalConfig.IsValid(gate.Config)
            && gate.Config.Deserialize(ClientJson.Default.CreateApproval) is { } earlier
            && earlier.Concurrency == value
            && earlier.Policy == request.Policy
            && (earlier.WorkflowId ?? run.WorkflowId) == request.WorkflowId;
    }

    /// <summary>Identifies the request's concurrency group within one run; null if it has none.</summary>
    public static string? GroupOf(CreateApproval request) =>
        request.Concurrency is null ? null : $"{request.Policy}\n{request.WorkflowId}\n{request.Concurrency}";

    /// <summary>The run's latest request in the group, if the job has asked before. The server then checks for a newer run.</summary>
    public static Guid? FindContinued(RunState state, string job, string group)
    {
        // A resumed run records the requests that it finds again.
        var requests = state.AllRequests.Where(request => request.Group == group).Distinct().ToList();
        return requests.Exists(request => request.Job == job) ? requests[^1].Id : null;
    }
}
