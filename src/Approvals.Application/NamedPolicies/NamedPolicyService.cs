using System.Security.Cryptography;
using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.Cluster;
using Approvals.Application.Holds;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>The named policies. A change holds for every request that is made after it was acknowledged, on every node.</summary>
public sealed class NamedPolicyService(
    INamedPolicyStore store, AccessCache cache, RequestDefaults defaults, IProtectedCalls calls, IOlderVersions older,
    IFreezeStore? freezes = null, IFreezeScheduleStore? schedules = null, IEnvironmentChanges? environments = null)
    : ICurrentPolicies
{
    /// <summary>The newest versions, with every change that was acknowledged before this was called.</summary>
    public async Task<PolicySet> CurrentAsync()
    {
        await cache.RefreshAsync().ConfigureAwait(false);
        return await KnownAsync().ConfigureAwait(false);
    }

    /// <summary>The cached versions. They may be outdated, so a decision based on them must be confirmed.</summary>
    public Task<PolicySet> KnownAsync() => cache.GetAsync(AccessScope.Policies, nameof(PolicySet), () => store.LoadAsync(CancellationToken.None));

    /// <summary>The policies that a caller may know of: for operators and auditors all, for others those under which they may ask.</summary>
    public async Task<IEnumerable<NamedPolicy>> VisibleAsync(Caller caller)
    {
        var policies = await CurrentAsync().ConfigureAwait(false);
        return caller.ReadsEverything ? policies.InForce : caller.Is(Roles.Requester) ? policies.For(caller) : [];
    }

    /// <summary>The policies that the caller may know, including deleted ones, and those of requests that the caller can read.</summary>
    public async Task<IReadOnlyList<NamedPolicy>> KnownToAsync(Caller caller, IEnumerable<Approval> readable)
    {
        var policies = await CurrentAsync().ConfigureAwait(false);
        var known = readable.Select(approval => approval.Request.Policy?.Name).OfType<string>().ToHashSet(StringComparer.Ordinal);
        if (caller.Is(Roles.Requester))
            known.UnionWith(policies.For(caller).Concat(policies.DeletedFor(caller)).Select(policy => policy.Name));
        var selected = policies.All.Where(policy => caller.ReadsEverything || known.Contains(policy.Name));
        return [.. selected.OrderBy(policy => policy.Name, StringComparer.Ordinal)];
    }

    /// <summary>A policy as the caller may know it; null if there is none.</summary>
    /// <param name="version">Null: the newest.</param>
    public async Task<NamedPolicy?> FindAsync(string name, int? version, Caller caller, CancellationToken cancellationToken) => version is null
        ? (await VisibleAsync(caller).ConfigureAwait(false)).FirstOrDefault(policy => policy.Name == name)
        : (await HistoryAsync(name, caller, cancellationToken).ConfigureAwait(false)).FirstOrDefault(policy => policy.Version == version && !policy.IsDeleted);

    /// <summary>The policy after each of its changes, newest first; empty if the caller may not know of it.</summary>
    public async Task<IReadOnlyList<NamedPolicy>> HistoryAsync(string name, Caller caller, CancellationToken cancellationToken) =>
        [.. (await ChangesAsync(name, caller, cancellationToken).ConfigureAwait(false)).Select(change => change.ToPolicy()).Reverse()];

    /// <summary>The changes of a policy, oldest first; empty if the caller may not know of it.</summary>
    public async Task<IReadOnlyList<PolicyChange>> ChangesAsync(string name, Caller caller, CancellationToken cancellationToken) =>
        caller.ReadsEverything || (await VisibleAsync(caller).ConfigureAwait(false)).Any(policy => policy.Name == name)
            ? await store.HistoryAsync(name, cancellationToken).ConfigureAwait(false)
            : [];

    /// <summary>The policy after each of its changes, oldest first, without a permission check.</summary>
    public async Task<IReadOnlyList<NamedPolicy>> VersionsAsync(string name, CancellationToken cancellationToken) =>
        [.. (await store.HistoryAsync(name, cancellationToken).ConfigureAwait(false)).Select(change => change.ToPolicy())];

    /// <summary>One version of a policy; null if there is none.</summary>
    public async Task<NamedPolicy?> FindVersionAsync(string name, int version, CancellationToken cancellationToken) =>
        (await store.HistoryAsync(name, cancellationToken).ConfigureAwait(false)).FirstOrDefault(change => change.PolicyVersion == version && change.Row.Type == PolicyChange.Put)?.ToPolicy();

    /// <summary>The limits on redeeming an approval under this version of a policy; null if the policy or the version does not exist.</summary>
    public async Task<RedemptionTerms?> RedemptionTermsAsync(PolicyReference policy, CancellationToken cancellationToken) =>
        (await CurrentAsync().ConfigureAwait(false)).Find(policy.Name) is { } newest
        && await FindVersionAsync(policy.Name, policy.Version, cancellationToken).ConfigureAwait(false) is { } original
            ? new RedemptionTerms(original, newest)
            : null;

    /// <summary>Writes the next version of a policy.</summary>
    /// <param name="versions">The versions of which the policy must have one, 0 for a policy that there is not; null: any.</param>
    /// <param name="isDryRun">True if only the result is wanted, and nothing is stored.</param>
    public Task<PolicyPutResult> PutAsync(string name, PolicyDocument draft, Caller caller, IReadOnlyList<int>? versions, bool isDryRun, CancellationToken cancellationToken) =>
        PutAsync(name, draft, caller, versions, isDryRun, source: null, cancellationToken);

    /// <inheritdoc cref="PutAsync(string, PolicyDocument, Caller, IReadOnlyList{int}, bool, CancellationToken)"/>
    /// <param name="source">The file that the policy is applied from; null if there is none.</param>
    public async Task<PolicyPutResult> PutAsync(
        string name, PolicyDocument draft, Caller caller, IReadOnlyList<int>? versions, bool isDryRun, string? source, CancellationToken cancellationToken)
    {
        var (document, errors) = await ValidateAsync(name, draft, cancellationToken).ConfigureAwait(false);
        if (document is null)
            return new PolicyPutResult(null, IsNew: false) { Errors = errors };
        try
        {
            return await WriteAsync(name, document, caller, versions, isDryRun, source, cancellationToken).ConfigureAwait(false);
        }
        catch (PolicyChangeRefusedException refused)
        {
            return new PolicyPutResult(null, IsNew: false) { Refusal = refused.Refusal };
        }
    }

    /// <summary>Counts the requests that could no longer start or replay if this draft were saved.</summary>
    public async Task<int> CountStoppedRequestsAsync(NamedPolicy draft, CancellationToken cancellationToken) =>
        environments is null || await FindEnvironmentChangeAsync(draft, cancellationToken).ConfigureAwait(false) is null
            ? 0
            : await environments.CountOpenRequestsAsync(draft.Name, cancellationToken).ConfigureAwait(false);

    /// <summary>Deletes a policy. Its requesters stay bound, and pending requests keep their terms.</summary>
    /// <param name="versions">The versions of which the policy must have one; null: any.</param>
    /// <param name="key">With it a repeat does not delete what was written since.</param>
    /// <returns>Null if the policy is deleted, now or before; otherwise why not.</returns>
    public async Task<Refusal?> DeleteAsync(string name, Caller caller, IReadOnlyList<int>? versions, IdempotencyKey? key, CancellationToken cancellationToken)
    {
        var record = key is null ? null : new IdempotencyRecord(key.Scope, key.BodyHash);
        while (true)
        {
            var (last, now) = await store.LastAsync(name, cancellationToken).ConfigureAwait(false);
            // After the read of the last change, so that the compare-and-set fails if the first attempt commits after this check.
            if (record is not null && await KeyUsedAsync(name, record.Scope, cancellationToken).ConfigureAwait(false) is { } used)
                return used == record ? null : Refusal.KeyReused;
            if (last is null)
                return new Refusal(RefusalCode.NotFound, "The policy does not exist.");
            if (last.Row.Type == PolicyChange.Delete)
                return null;
            if (Mismatch(last, versions) is { } refusal)
                return refusal;
            if (await RefusalOfDeletionAsync(name, cancellationToken).ConfigureAwait(false) is { } frozen)
                return frozen;
            var change = PolicyChange.After(last, name, null, caller, now, Salt(), record);
            if (await AppendAsync([change], caller, cancellationToken).ConfigureAwait(false))
                return null;
        }
    }

    /// <summary>Prepares the change that adds a service to a policy's requesters, to be stored together with the service's key.</summary>
    /// <returns>The change, or why the service cannot be added. Both are null if the policy already binds the service.</returns>
    public async Task<(PolicyChange? Change, string? Error)> PrepareBindingAsync(
        string name, Principal service, Caller caller, CancellationToken cancellationToken)
    {
        var (last, now) = await store.LastAsync(name, cancellationToken).ConfigureAwait(false);
        if (last?.ToPolicy() is not { IsDeleted: false } policy)
            return (null, "The policy no longer exists.");
        if (policy.Binds(new Caller(service, [], Roles.Requester)))
            return (null, null);
        if (service.Name.Contains('*', StringComparison.Ordinal))
            return (null, "A policy would read the * in the service name as a wildcard.");
        var draft = policy.Document with { Requesters = [.. policy.Document.Requesters ?? [], service.Text] };
        var (document, errors) = PolicyValidator.Validate(draft, defaults);
        return document is null ? (null, errors.Values.First()[0]) : (PolicyChange.After(last, name, document, caller, now, Salt()), null);
    }

    /// <returns>The policy as it would be stored, or its errors and failing examples.</returns>
    internal async Task<(PolicyDocument? Document, IReadOnlyDictionary<string, string[]> Errors)> ValidateAsync(
        string name, PolicyDocument draft, CancellationToken cancellationToken)
    {
        var (document, errors) = PolicyValidator.Validate(draft, defaults);
        if (document is null)
            return (null, errors);
        if (LiteralNames.NeedCheck(draft))
        {
            var versions = await VersionsAsync(name, cancellationToken).ConfigureAwait(false);
            if (LiteralNames.FindErrors(draft, [.. versions.Select(version => version.Document)]) is { Count: > 0 } invalid)
                return (null, invalid);
        }

        return ExampleRunner.Failures(document, defaults) is { Count: > 0 } failures ? (null, failures) : (document, errors);
    }

    /// <summary>A freeze covers policies by name, so it would not cover the policy that replaces a deleted one.</summary>
    public async Task<Refusal?> RefusalOfDeletionAsync(string name, CancellationToken cancellationToken)
    {
        var weekly = schedules is null ? [] : await schedules.ListAsync(cancellationToken).ConfigureAwait(false);
        if (weekly.Any(schedule => schedule.Policies is not null && schedule.CoversPolicy(name)))
        {
            return new Refusal(
                RefusalCode.Forbidden,
                "A freeze schedule names this policy, and would not cover its replacement. Remove the schedule first.");
        }

        var open = freezes is null ? [] : (await freezes.LoadAsync(cancellationToken).ConfigureAwait(false)).All;
        return open.Any(freeze => freeze.Policies is not null && freeze.CoversPolicy(name))
            ? new Refusal(RefusalCode.Forbidden, "A freeze names this policy, and would not cover its replacement. Lift the freeze first.")
            : null;
    }

    /// <inheritdoc cref="INamedPolicyStore.AppendAsync"/>
    internal async Task<bool> AppendAsync(IReadOnlyList<PolicyChange> changes, Caller caller, CancellationToken cancellationToken)
    {
        List<NamedPolicy> changed = [.. changes.Select(change => change.ToPolicy())];
        foreach (var policy in changed)
        {
            if (await RefusalOfEnvironmentAsync(policy, cancellationToken).ConfigureAwait(false) is { } refusal)
                throw new PolicyChangeRefusedException(refusal);
        }

        var edits = changed.ConvertAll(policy => new PolicyEdit(policy.Name, policy.IsDeleted ? null : policy.Document, policy.Source));
        var proposal = new ProtectedCall.ChangePolicies(edits)
        {
            DescribeEffects = async () => UnboundRequesters.Warning(UnboundRequesters.After(await CurrentAsync(), changed)),
        };
        return await calls.RunAsync(caller, proposal, StoreAsync, cancellationToken).ConfigureAwait(false);

        async Task<bool> StoreAsync(AdminCall call)
        {
            if (RequiredSchema.Of(changed, call) is { } requirement)
                await older.RequireAsync(requirement, cancellationToken).ConfigureAwait(false);
            return await store.AppendAsync(changes, call, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task<PolicyPutResult> WriteAsync(
        string name, PolicyDocument document, Caller caller, IReadOnlyList<int>? versions, bool isDryRun, string? source,
        CancellationToken cancellationToken)
    {
        while (true)
        {
            var (last, now) = await store.LastAsync(name, cancellationToken).ConfigureAwait(false);
            if (Mismatch(last, versions) is { } refusal)
                return new PolicyPutResult(null, IsNew: false) { Refusal = refusal };
            var change = PolicyChange.After(last, name, document, caller, now, Salt(), source: source);
            // A new version with the same rules is not worth an approval.
            if (!isDryRun && calls.IsEnabled && last is not null && change.Repeats(last))
                return new PolicyPutResult(last.ToPolicy(), IsNew: false);
            if (isDryRun || await AppendAsync([change], caller, cancellationToken).ConfigureAwait(false))
                return new PolicyPutResult(change.ToPolicy(), IsNew: last is null or { Row.Type: PolicyChange.Delete });
        }
    }

    private async Task<EnvironmentChange?> FindEnvironmentChangeAsync(NamedPolicy next, CancellationToken cancellationToken)
    {
        var (last, _) = await store.LastAsync(next.Name, cancellationToken).ConfigureAwait(false);
        return EnvironmentChange.Between(last?.ToPolicy(), next);
    }

    /// <summary>The store checks for runs again. This check comes first, so that a refused change does not prevent a rollback.</summary>
    private async Task<Refusal?> RefusalOfEnvironmentAsync(NamedPolicy next, CancellationToken cancellationToken)
    {
        if (environments is null || await FindEnvironmentChangeAsync(next, cancellationToken).ConfigureAwait(false) is not { } change)
            return null;
        var weekly = schedules is null ? [] : await schedules.ListAsync(cancellationToken).ConfigureAwait(false);
        var open = freezes is null ? [] : (await freezes.LoadAsync(cancellationToken).ConfigureAwait(false)).All;
        if (change.RefusalUnder(weekly, open) is { } frozen)
            return frozen;
        var running = await environments.FindRunningAsync(change, cancellationToken).ConfigureAwait(false);
        return running is null ? null : change.RefusalDuring(running.Value);
    }

    private async Task<IdempotencyRecord?> KeyUsedAsync(string name, string scope, CancellationToken cancellationToken) =>
        (await store.HistoryAsync(name, cancellationToken).ConfigureAwait(false)).Select(change => change.KeyOf()).FirstOrDefault(key => key?.Scope == scope);

    private static Refusal? Mismatch(PolicyChange? last, IReadOnlyList<int>? versions)
    {
        var version = last is null or { Row.Type: PolicyChange.Delete } ? 0 : last.PolicyVersion;
        return versions?.Contains(version) == false
            ? new Refusal(RefusalCode.VersionMismatch, version == 0 ? "The policy does not exist." : $"The policy is currently at version {version}. Fetch it again and retry.")
            : null;
    }

    internal static string Salt() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(16));
}
