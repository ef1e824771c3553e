using Approvals.Application.Allowances;
using Approvals.Application.Gateway;
using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Application.Creation;

/// <summary>Keeps an agent's requests within the hourly limits of its API key, and cancels a request that would outlive the key.</summary>
public sealed class AgentGuard(CreateCounts counts, IApiKeyStore keys, AllowanceService allowances, IApprovalGateway gateway, TimeProvider time)
{
    /// <summary>The cancellation reason for the requests of a stopped agent.</summary>
    public const string StopReason = "The agent was stopped.";

    /// <summary>Reads the agent's usage in the last hour without reserving anything.</summary>
    /// <returns>Null if the caller is not an agent.</returns>
    internal async ValueTask<AgentLimits?> ReadLimitsAsync(CreateApprovalCommand command) => command.Agent is { } agent
        ? new AgentLimits(
            await ReadLimitAsync(command.Caller.Name, agent.CallsPerHour, "requests", onlyAsked: false),
            await ReadLimitAsync(command.Caller.Name, agent.QuestionsPerHour, "human reviews", onlyAsked: true))
        : null;

    /// <summary>Reserves a request, and also a human review unless a rule or an allowance would approve the request.</summary>
    /// <returns>The error for the limit that is reached; null if the request is within both limits.</returns>
    internal async Task<RateLimitException?> ReserveAsync(AgentLimits limits, ApprovalRequest request, CancellationToken cancellationToken)
    {
        if (limits.Calls is { } calls && await calls.TakeAsync() is { } exceeded)
            return exceeded;
        return limits.Questions is { } questions && !await IsDecidedAutomaticallyAsync(request, cancellationToken) ? await questions.TakeAsync() : null;
    }

    /// <summary>Keeps the reservations that the create used.</summary>
    /// <exception cref="RateLimitException">The request unexpectedly needed a human review beyond the limit, and was canceled.</exception>
    internal async Task ConfirmAsync(AgentLimits limits, Caller caller, CommandResult result)
    {
        if (!result.Changed)
            return;
        limits.Calls?.Keep();
        if (limits.Questions is not { } questions || result.Approval is not Approval.Pending pending)
            return;
        // No review is reserved yet if another request took the last use of the expected allowance.
        if (await questions.TakeAsync() is { } exceeded)
        {
            await gateway.AskAsync(pending.Id, new ApprovalCommand.Cancel(caller, exceeded.Message), CancellationToken.None);
            throw exceeded;
        }

        questions.Keep();
    }

    /// <summary>
    /// Cancels the approval if the agent's key was revoked. Stopping an agent revokes the key and then cancels the pending requests, so it can miss a
    /// request that commits concurrently.
    /// </summary>
    /// <exception cref="RevokedKeyException">The key was revoked.</exception>
    internal async Task CancelIfStoppedAsync(CreateApprovalCommand command, CommandResult result)
    {
        if (command is not { Agent: not null, ApiKeyId: { } key } || result.Approval is not { } approval || (await keys.LiveAsync([key], CancellationToken.None)).Contains(key))
            return;
        await gateway.AskAsync(approval.Id, new ApprovalCommand.Cancel(command.Caller, StopReason), CancellationToken.None);
        throw new RevokedKeyException();
    }

    private async Task<bool> IsDecidedAutomaticallyAsync(ApprovalRequest request, CancellationToken cancellationToken) =>
        AutomaticDecision.Of(request) is not null || await allowances.CoversAsync(request, cancellationToken);

    /// <returns>Null if the key has no such limit.</returns>
    private async Task<HourlyLimit?> ReadLimitAsync(Principal agent, int? most, string what, bool onlyAsked)
    {
        if (most is not { } limit)
            return null;
        var count = counts.Of(agent, HourlyLimit.Hour, onlyAsked);
        await count.ReadAsync();
        return new HourlyLimit(agent, limit, what, count, time);
    }
}
