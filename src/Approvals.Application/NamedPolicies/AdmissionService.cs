using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Application.Setup;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Application.NamedPolicies;

/// <summary>Validates a create request and applies the named policies to it.</summary>
public sealed class AdmissionService(
    PersonDirectory people, IKnownPeopleStore credentials, RequestDefaults defaults, AdmissionOptions options,
    NewInstallationDefaults installation, ApproverDirectory approvers, NamesakeFinder namesakes, DatabaseClock clock,
    ICurrentGroups memberships, IEarlierAttempts attempts, IStartGroups groups)
{
    private readonly StarterLookup lookup = new(people, credentials, namesakes);
    private readonly FactLookup facts = new(clock, memberships);
    private readonly EarlierRequestFinder earlierRequests = new(attempts, groups);

    /// <summary>Looks up the users who started the run, so that they are excluded from deciding under all of their names.</summary>
    public ValueTask<Starters> FindStartersAsync(Caller caller, CreateApprovalRequest draft, CancellationToken cancellationToken) =>
        lookup.FindAsync(caller, draft, cancellationToken);

    /// <inheritdoc cref="Admission.GroupFor"/>
    public async Task<(string? Key, Refusal? Refusal)> FindGroupAsync(
        CreateApprovalRequest draft, Caller caller, PolicySet policies, CancellationToken cancellationToken)
    {
        var requester = await WithKnownGroupsAsync(caller, policies, cancellationToken).ConfigureAwait(false);
        return Admission.GroupFor(draft, requester, policies, options.IsPolicyRequired);
    }

    /// <summary>Admits or refuses the request under the given policies. The result is valid only while those policies are current.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public async ValueTask<Admission> AdmitAsync(
        CreateApprovalRequest draft, Starters starters, PolicySet policies, CancellationToken cancellationToken)
    {
        var admission = await JudgeAsync(draft, starters, policies, cancellationToken).ConfigureAwait(false);
        if (admission.Request is not { Policy: { } policy } request)
            return admission;
        var from = policies.Find(policy.Name)?.Document.PromoteFrom;
        var isRollback = request is { IsRollback: true, Deployment: not null };
        if (from is null && !isRollback)
            return admission;

        var history = request.Deployment is { Commit: { } commit } deployment
            ? await groups.FindCommitRunsAsync(deployment.Service, commit, cancellationToken).ConfigureAwait(false)
            : CommitRuns.None;
        if (from is not null)
            admission = admission.With(history.PromotionOf(from, request.Deployment, request.HasLocalEdits));
        if (isRollback && await CheckRollbackAsync(admission.Request!, history, cancellationToken).ConfigureAwait(false) is { } objection)
            return admission.RefusedFor(objection);
        return admission;
    }

    /// <summary>Records the initiator of a commit's first run, because a refusal leaves no request to inherit from.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public async Task RememberAsync(RefusedRun run, CancellationToken cancellationToken)
    {
        if (AttemptOf(run.Request) is not var (group, commit))
            return;
        var earlier = await attempts.FindAsync(group, cancellationToken).ConfigureAwait(false);
        if (earlier.All(approval => approval.Request.Commit != commit.Id))
            await attempts.AddRefusedAsync(group, commit, run.Initiator, cancellationToken).ConfigureAwait(false);
    }

    private async Task<string?> CheckRollbackAsync(ApprovalRequest request, CommitRuns history, CancellationToken cancellationToken)
    {
        var deployment = request.Deployment!;
        var runs = await groups.FindRunsAsync(GroupKey.Of(deployment), before: null, cancellationToken).ConfigureAwait(false);
        if (runs.Live is not null || runs.Later.Count > 0)
            return RollbackRules.ObjectionTo(request, runs, history);
        var (service, environment) = (deployment.Service, deployment.Environment);
        var started = await groups.FindStartedGroupsAsync(service, environment, cancellationToken).ConfigureAwait(false);
        return RollbackRules.ObjectionWithoutRuns(deployment, started);
    }

    private async ValueTask<Admission> JudgeAsync(
        CreateApprovalRequest draft, Starters starters, PolicySet policies, CancellationToken cancellationToken)
    {
        var caller = await WithKnownGroupsAsync(starters.Requester, policies, cancellationToken).ConfigureAwait(false);
        var effective = await installation.ApplyToAsync(defaults, cancellationToken).ConfigureAwait(false);
        if (policies.HasFallback && Admission.PolicyFor(draft, caller, policies) is { HasFallback: true } policy)
        {
            var known = await approvers.ReadAsync(policy, draft.Context, starters, cancellationToken).ConfigureAwait(false);
            starters = starters with { Approvers = known };
        }

        if (options.HasOpenSignIn && starters.Matches is not null && RequiresInitiator(draft, caller, policies))
            starters = await lookup.WithNewcomersAsync(starters, cancellationToken).ConfigureAwait(false);
        if (TermsWithFacts(draft, caller, policies) is { } terms)
            starters = starters with { Facts = await facts.FindAsync(terms, starters, cancellationToken).ConfigureAwait(false) };
        starters = starters with { Requester = caller };
        var admission = Admission.Of(draft, starters, policies, effective, options.IsPolicyRequired);

        // Only the admitted request shows its group. With more starters, too few approvers may remain, so it is admitted again.
        if (AttemptOf(admission.Request) is not var (group, commit))
            return admission;
        var earlier = await earlierRequests.FindAsync(admission.Request!, group, cancellationToken).ConfigureAwait(false);
        var own = starters;
        foreach (var request in earlier.All)
            starters = await lookup.InheritAsync(starters, request, cancellationToken).ConfigureAwait(false);
        if (RequiresInitiator(draft, caller, policies))
        {
            var bots = new BotNames(Admission.PolicyFor(draft, caller, policies)!.Document);
            var refused = earlier.FirstAttempt is null
                ? await attempts.FindRefusedAsync(group, commit, cancellationToken).ConfigureAwait(false)
                : null;
            foreach (var first in new[] { refused, earlier.UnmatchedStarterOfOrigin(starters, bots) }.OfType<Principal>())
                starters = await lookup.InheritFirstAsync(starters, first, options.HasOpenSignIn, cancellationToken).ConfigureAwait(false);
        }

        // A refusal would block every later commit, because only a new live run ends the exclusion of rejected starters.
        starters = starters with { MayLeaveTooFewApprovers = earlier.Rejected.Count > 0 };
        if (starters == own)
            return admission;
        return Admission.Of(draft, starters, policies, effective, options.IsPolicyRequired) with { IncludesInheritedStarters = true };
    }

    /// <returns>Null if the request cannot inherit starters.</returns>
    private static (string Group, SourceCommit Commit)? AttemptOf(ApprovalRequest? request) =>
        request is { AllowSelfApproval: false, Source.Head: var commit } && GroupKey.Of(request) is { } group ? (group, commit) : null;

    private static bool RequiresInitiator(CreateApprovalRequest draft, Caller caller, PolicySet policies) =>
        Admission.PolicyFor(draft, caller, policies)?.Document.RequireInitiator == true;

    /// <returns>Null if the conditions that decide the request use no facts.</returns>
    private static RequestTerms? TermsWithFacts(CreateApprovalRequest draft, Caller caller, PolicySet policies)
    {
        if (policies.UsesFacts && Admission.PolicyFor(draft, caller, policies) is { UsesFacts: true } policy)
            return policy.Document;
        return draft.UsesFacts() ? draft : null;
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
}
