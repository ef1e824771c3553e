using Approvals.Application.Cluster;
using Approvals.Application.Gateway;
using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>Judges every request for a decision by the newest named policies, whichever way it comes.</summary>
public sealed class AdmissionService(
    NamedPolicyService policies, IOlderVersions older, PersonDirectory people, IKnownPeopleStore credentials, RequestDefaults defaults, AdmissionOptions options)
{
    /// <summary>
    /// Judges a request by the policies that this node knows, because a read for each create would cost a tenth of the creates. The database accepts a create only if
    /// neither a policy nor an allowance was changed since, and whatever else is answered counts only if no policy was. Otherwise the request is judged again.
    /// </summary>
    /// <param name="create">Creates what was admitted, or says why not. Runs again when the request is judged again; the time before, it created nothing.</param>
    /// <exception cref="OlderVersionException">A node of an older version is up, which would misread the request.</exception>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public Task<CommandResult> CreateAsync(Caller caller, CreateApprovalRequest draft, Func<Admission, Task<CommandResult>> create, CancellationToken cancellationToken) =>
        CreateAsync(caller, draft, create, [], cancellationToken);

    /// <inheritdoc cref="CreateAsync(Caller, CreateApprovalRequest, Func{Admission, Task{CommandResult}}, CancellationToken)"/>
    /// <param name="otherStarters">Users who started the run besides the initiator. They are excluded from deciding under all of their names.</param>
    public async Task<CommandResult> CreateAsync(
        Caller caller, CreateApprovalRequest draft, Func<Admission, Task<CommandResult>> create, IReadOnlyList<Principal> otherStarters, CancellationToken cancellationToken)
    {
        var excluded = otherStarters;
        foreach (var starter in otherStarters)
            excluded = [.. excluded.Union((await people.FindAsync(starter, cancellationToken).ConfigureAwait(false))?.NamesNow ?? [])];
        var initiator = Principal.TryParse(draft.Initiator, out var named) ? await people.FindAsync(named, cancellationToken).ConfigureAwait(false) : null;
        var known = await policies.KnownAsync().ConfigureAwait(false);
        while (true)
        {
            var admission = Admission.Of(
                draft, await WithKnownGroupsAsync(caller, known, cancellationToken).ConfigureAwait(false), known, defaults, options.IsPolicyRequired, initiator, excluded);
            if (admission.Request is { IsMisreadByOlderVersions: true } request)
                await older.ShutOutAsync(request.Allowance is null ? NewFeature.NamedPolicies : NewFeature.Allowances, cancellationToken).ConfigureAwait(false);
            var result = await create(admission).ConfigureAwait(false);
            if (result.Refusal is null)
                return result;
            var newest = await policies.CurrentAsync().ConfigureAwait(false);
            if (newest.Changes == known.Changes && result.Refusal != Refusal.JudgedBefore)
                return result;
            known = newest;
        }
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
