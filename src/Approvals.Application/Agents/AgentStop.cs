using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Allowances;
using Approvals.Application.Commands;
using Approvals.Application.Creation;
using Approvals.Application.Keys;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Agents;

/// <summary>
/// Stops an agent, or another program with API keys: revokes its keys, withdraws its questions and ends its allowances. The keys come first, so that nothing new appears behind the search, and
/// each step looks for what is left, so that a repeat finishes what a crash has interrupted.
/// </summary>
public sealed class AgentStop(
    IApiKeyStore store, ApiKeyService keys, IConfiguredApiKeys configured, IApprovalReader reader,
    ApprovalCommandService approvals, AllowanceService allowances, IAdminLog adminLog, ILogger<AgentStop> log)
{
    public const string Reason = AgentGuard.StopReason;

    private const int AtOnce = 100;

    /// <param name="agent">A <c>service:</c>.</param>
    public async Task<AgentStopResult> RunAsync(Principal agent, Caller caller, CancellationToken cancellationToken)
    {
        var known = await store.OfServiceAsync(agent.Name, cancellationToken);
        if (!caller.Is(Roles.Operator) && !IsOwner(caller, known))
            return new AgentStopResult(null, IsForbidden: true);
        var hasConfiguredKey = configured.Has(agent);
        // The approvals know only that operators may end what others have asked. That the owner may is decided here.
        var stopping = caller with { Roles = caller.Roles | Roles.Operator };
        var live = known.Where(key => key.Status == ApiKeyStatus.Valid).ToList();
        foreach (var key in live)
            await keys.RevokeAsync(key.Key.Id, caller, cancellationToken);
        var stopped = new StoppedAgentView
        {
            Name = agent.Name,
            Keys = live.Count,
            Questions = await WithdrawAsync(agent, stopping, cancellationToken),
            Allowances = await allowances.EndAllOfAsync(agent, stopping, cancellationToken),
            HasConfiguredKey = hasConfiguredKey,
        };
        var hasEffect = stopped.Keys + stopped.Questions + stopped.Allowances > 0;
        // A service that was removed from the settings is known only by the requests and allowances that it has left.
        if (known.Count == 0 && !hasConfiguredKey && !hasEffect)
            return new AgentStopResult(null);
        if (hasEffect)
            await adminLog.AppendAsync(AdminCall.Of(caller), [ChangeOf(agent, stopped)], approvalId: null, CancellationToken.None);
        log.LogInformation("{Person} stopped {Agent}: revoked {Keys} keys, cancelled {Questions} requests, revoked {Allowances} allowances", caller.Name.Text, agent.Text, stopped.Keys, stopped.Questions, stopped.Allowances);
        return new AgentStopResult(stopped);
    }

    /// <summary>Whether every key that works is the caller's, or else the last one that did.</summary>
    public static bool IsOwner(Caller caller, IReadOnlyList<FoundApiKey> keys)
    {
        var live = keys.Where(key => key.Status == ApiKeyStatus.Valid).ToList();
        return keys.Count > 0 && (live.Count > 0 ? live : [.. keys.Take(1)]).TrueForAll(key => IsOwner(caller, key.Key.Agent));
    }

    public static bool IsOwner(Caller caller, AgentProfile? agent) => Principal.TryParse(agent?.Owner, out var owner) && caller.Is(owner);

    private static AdminChange ChangeOf(Principal agent, StoppedAgentView stopped) => new("agent.stopped", agent.Text, null, new JsonObject
    {
        ["revokedKeys"] = stopped.Keys,
        ["cancelledRequests"] = stopped.Questions,
        ["endedAllowances"] = stopped.Allowances,
    });

    private async Task<int> WithdrawAsync(Principal agent, Caller caller, CancellationToken cancellationToken)
    {
        var filter = new PendingFilter { Requester = agent, Sort = PendingSort.Created, Limit = AtOnce };
        for (var count = 0; ;)
        {
            var found = await reader.PendingAsync(caller, filter, cancellationToken);
            var results = await Task.WhenAll(found.Items.Select(approval => approvals.SendAsync(approval.Id, new ApprovalCommand.Cancel(caller, Reason), cancellationToken)));
            count += results.Count(result => result.Changed);
            // What this version cannot read it cannot withdraw either, so the next page is asked for and not the first one again.
            if (found.Next is not { } next)
                return count;
            filter = filter with { After = next };
        }
    }
}
