using Approvals.Application.Cluster;
using Approvals.Application.People;
using Approvals.Application.Setup;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>Validates a create request and applies the named policies to it.</summary>
public sealed class AdmissionService(
    IOlderVersions older, PersonDirectory people, IKnownPeopleStore credentials, RequestDefaults defaults, AdmissionOptions options,
    NewInstallationDefaults? installation = null, MinimumPolicy? minimum = null, ApproverDirectory? approvers = null)
{
    private readonly StarterLookup lookup = new(people, credentials, approvers);

    /// <summary>Looks up the users who started the run, so that they are excluded from deciding under all of their names.</summary>
    public ValueTask<Starters> FindStartersAsync(Caller caller, CreateApprovalRequest draft, CancellationToken cancellationToken) =>
        lookup.FindAsync(caller, draft, cancellationToken);

    /// <summary>Admits or refuses the request under the given policies. The result is valid only while those policies are current.</summary>
    /// <exception cref="OlderVersionException">A node of an older version is up, and it would misread the request.</exception>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public async ValueTask<Admission> AdmitAsync(CreateApprovalRequest draft, Starters starters, PolicySet policies, CancellationToken cancellationToken)
    {
        var admission = await EvaluateAsync(draft, starters, policies, cancellationToken).ConfigureAwait(false);
        // An existing policy, an ordinary plan or a job's token can cause these, so they do not prevent a rollback.
        if (admission.Request?.HasStricterAutoApproval() == true)
            await RefuseBesideOlderNodeAsync(NewFeature.ExactConditions, cancellationToken).ConfigureAwait(false);
        if (admission.Request is { UsesClaims: true, Workload: { OutsiderEvent: not null } or { AllClaims: not null } })
            await RefuseBesideOlderNodeAsync(NewFeature.GuardedClaims, cancellationToken).ConfigureAwait(false);

        if (admission.Request?.Policy is { } policy && policies.Find(policy.Name)!.UsesAlternatives)
            await older.ShutOutAsync(NewFeature.Alternatives, cancellationToken).ConfigureAwait(false);
        if (admission.Request?.Conditions().Any(condition => condition.UsesCommandLists()) == true)
            await older.ShutOutAsync(NewFeature.ExactConditions, cancellationToken).ConfigureAwait(false);
        if (admission.Request is { Workload: not null } or { UsesClaims: true })
            await older.ShutOutAsync(NewFeature.Workloads, cancellationToken).ConfigureAwait(false);
        if (admission.Request is { } strict && (strict.ForbidsOverride || minimum?.ForbidsOverride(strict) == true))
            await older.ShutOutAsync(NewFeature.Administration, cancellationToken).ConfigureAwait(false);
        if (admission.Request is { } admitted && (admitted.HasMandatoryStage || draft.UsesMandatoryStages()))
            await older.ShutOutAsync(NewFeature.StrictPolicies, cancellationToken).ConfigureAwait(false);
        if (admission.Request is { UsesRouting: true })
            await older.ShutOutAsync(NewFeature.Routing, cancellationToken).ConfigureAwait(false);
        if (admission.Request is { IsMisreadByOlderVersions: true } request)
            await older.ShutOutAsync(request.Allowance is null ? NewFeature.NamedPolicies : NewFeature.Allowances, cancellationToken).ConfigureAwait(false);
        return admission;
    }

    /// <summary>Like <see cref="AdmitAsync"/>, but for a request that will not be stored. It leaves older versions able to start.</summary>
    public async ValueTask<Admission> EvaluateAsync(CreateApprovalRequest draft, Starters starters, PolicySet policies, CancellationToken cancellationToken)
    {
        var caller = await WithKnownGroupsAsync(starters.Requester, policies, cancellationToken).ConfigureAwait(false);
        var effective = installation is null
            ? defaults
            : await installation.ApplyToAsync(defaults, cancellationToken).ConfigureAwait(false);
        if (approvers is not null && policies.HasFallback && Admission.PolicyFor(draft, caller, policies) is { HasFallback: true } policy)
        {
            var known = await approvers.ReadAsync(policy, draft.Context, starters, cancellationToken).ConfigureAwait(false);
            starters = starters with { Approvers = known };
        }

        return Admission.Of(draft, starters with { Requester = caller }, policies, effective, options.IsPolicyRequired);
    }

    /// <summary>
    /// Adds the groups that an earlier credential showed to a caller whose credential shows none, because a token without groups would free its holder
    /// from the policies that bind them.
    /// </summary>
    private async Task<Caller> WithKnownGroupsAsync(Caller caller, PolicySet known, CancellationToken cancellationToken)
    {
        var showsAllGroups = caller.Claimed?.AreComplete ?? caller.ShownGroups == ShownGroups.All;
        if (showsAllGroups || !known.NamesGroups)
            return caller;
        var shown = await credentials.FindAsync(UserKey.Of(caller), cancellationToken).ConfigureAwait(false);
        return shown is null ? caller : caller with { Groups = caller.Groups.Union(shown.Rights.Groups).ToHashSet() };
    }

    private async Task RefuseBesideOlderNodeAsync(NewFeature feature, CancellationToken cancellationToken)
    {
        if (await older.IsOneRunningAsync(feature, cancellationToken).ConfigureAwait(false))
            throw new OlderVersionException();
    }
}
