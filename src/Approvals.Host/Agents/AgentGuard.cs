using Approvals.Application.Commands;
using Approvals.Application.Gateway;
using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Api;
using Approvals.Host.Api.Binding;
using Approvals.Host.Api.Errors;
using Approvals.Host.Auth;
using Approvals.Host.Operations;

namespace Approvals.Host.Agents;

/// <summary>Keeps the requests of an agent within the limits of its key, and lets none of them outlive the key.</summary>
public sealed class AgentGuard(CreateCounts counts, IApiKeyStore keys, ApprovalCommandService approvals, TimeProvider time)
{
    /// <summary>Creates a request. That of an agent counts if it is new, and as a question if people are asked.</summary>
    /// <param name="request">Null if it was not admitted.</param>
    /// <exception cref="ProblemException">The agent has used up a limit, and would ask people anew, or make another call (429).</exception>
    public async Task<CommandResult> WithinLimitsAsync(CreateRequest sent, ApprovalRequest? request, Func<Task<CommandResult>> create, CancellationToken cancellationToken)
    {
        if (sent.Context.GetIdentity()?.Agent is not { } agent || request is null)
            return await create();
        var caller = sent.Context.GetRequiredCaller();
        using var calls = await LimitAsync(caller.Name, agent.CallsPerHour, "requests", onlyAsked: false);
        using var questions = await LimitAsync(caller.Name, agent.QuestionsPerHour, "human reviews", onlyAsked: true);
        var reached = calls is null ? null : await calls.TakeAsync();
        if (reached is null && questions is not null && !await approvals.NeedsNobodyAsync(request, cancellationToken))
            reached = await questions.TakeAsync();
        // Who waits for an answer asks again after a lost connection, and must find the question.
        if (reached is not null && !await approvals.IsKnownAsync(caller, sent.Key, sent.UntilCollected, cancellationToken))
            throw new ProblemException(reached);

        var result = await create();
        if (result.Changed)
            calls?.Keep();
        if (questions is null || result is not { Changed: true, Approval: Approval.Pending asked })
            return result;
        // Because another request can take the last use of an allowance meanwhile, we withdraw what has become a question past the limit.
        if (await questions.TakeAsync() is { } late)
        {
            await approvals.SendAsync(asked.Id, new ApprovalCommand.Cancel(caller, late.Detail), CancellationToken.None);
            throw new ProblemException(late);
        }

        questions.Keep();
        return result;
    }

    /// <summary>
    /// Withdraws what was created while somebody stopped the agent, because the search for its questions may have been over by then. Whoever revoked the key did so before that search.
    /// </summary>
    /// <exception cref="ProblemException">The key was revoked (401).</exception>
    public async Task CheckAsync(Caller caller, Identity? identity, CommandResult result)
    {
        if (identity is not { Agent: not null, KeyId: { } key } || result.Approval is not { } approval || (await keys.LiveAsync([key], CancellationToken.None)).Contains(key))
            return;
        await approvals.SendAsync(approval.Id, new ApprovalCommand.Cancel(caller, AgentStop.Reason), CancellationToken.None);
        throw new ProblemException(new Problem(ErrorKind.Unauthenticated, "This API key was revoked. Ask an operator for a new key."));
    }

    /// <returns>Null if the key has no such limit.</returns>
    private async Task<HourlyLimit?> LimitAsync(Principal agent, int? most, string what, bool onlyAsked)
    {
        if (most is not { } limit)
            return null;
        var count = counts.Of(agent, HourlyLimit.Hour, onlyAsked);
        await count.ReadAsync();
        return new HourlyLimit(agent, limit, what, count, time);
    }
}
