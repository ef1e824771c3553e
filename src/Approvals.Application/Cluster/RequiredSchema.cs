using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Cluster;

/// <summary>Says which schema each kind of write requires. <see cref="SchemaGuard"/> enforces the result.</summary>
/// <remarks>
/// A result lists every feature that the write uses, because a rollback removes the guard of each migration separately. The newest feature
/// comes first, so that a refused write does not prevent a rollback.
/// </remarks>
public static class RequiredSchema
{
    /// <summary>For creating a request.</summary>
    /// <param name="request">The admitted request.</param>
    /// <param name="draft">The request as it was sent.</param>
    public static IEnumerable<SchemaRequirement> Of(
        ApprovalRequest request, CreateApprovalRequest draft, PolicySet policies, MinimumPolicy? minimum)
    {
        // An existing policy, an ordinary plan or a job's token can cause these two, so they do not prevent a rollback.
        if (request.HasStricterAutoApproval())
            yield return new(NewFeature.ExactConditions, PreventsRollback: false);
        if (request is { UsesClaims: true, Workload: { OutsiderEvent: not null } or { AllClaims: not null } })
            yield return new(NewFeature.GuardedClaims, PreventsRollback: false);

        if (request.SharesConcurrency)
            yield return new(NewFeature.Order);
        if (request.NotBefore is not null)
            yield return new(NewFeature.Freezes);
        if (request.MaxSignInAgeMs is not null)
            yield return new(NewFeature.SignInAge);
        if (request.UsesFacts)
            yield return new(NewFeature.Facts);
        if (request.Policy is not null && policies.Find(request.Policy.Name)!.UsesAlternatives)
            yield return new(NewFeature.Alternatives);
        if (request.Conditions().Any(condition => condition.UsesCommandLists()))
            yield return new(NewFeature.ExactConditions);
        if (request.Workload is not null || request.UsesClaims)
            yield return new(NewFeature.Workloads);
        if (request.ForbidsOverride || minimum?.ForbidsOverride(request) == true)
            yield return new(NewFeature.Administration);
        if (request.HasMandatoryStage || draft.UsesMandatoryStages())
            yield return new(NewFeature.StrictPolicies);
        if (request.UsesRouting)
            yield return new(NewFeature.Routing);
        if (request.IsMisreadByOlderVersions)
            yield return new(request.Allowance is null ? NewFeature.NamedPolicies : NewFeature.Allowances);
    }

    /// <summary>For saving a policy.</summary>
    public static IEnumerable<SchemaRequirement> Of(PolicyDocument policy)
    {
        if (policy.ShareConcurrency == true)
            yield return new(NewFeature.Order);
        if (policy.MaxSignInAgeMs is not null)
            yield return new(NewFeature.SignInAge);
        if (NeedsFacts(policy))
            yield return new(NewFeature.Facts);
        if (policy.UsesAlternatives() || policy.Examples?.Any(example => example?.Expect?.Approvers is not null) == true)
            yield return new(NewFeature.Alternatives);
        if (policy.Examples is not null || policy.Conditions().Any(node => node.UsesCommandLists() || node.UsesPosixPatterns()))
            yield return new(NewFeature.ExactConditions);
        if (policy.UsesClaims())
            yield return new(NewFeature.Workloads);
        if (policy.AllowOverride == false || policy.ExcludeOwner == true)
            yield return new(NewFeature.Administration);
        if (policy.UsesMandatoryStages() || policy.EnforceForm == true)
            yield return new(NewFeature.StrictPolicies);
        if (policy.UsesRouting())
            yield return new(NewFeature.Routing);
        yield return new(policy.RedeemCauses is null ? NewFeature.NamedPolicies : NewFeature.RedeemCauses);
    }

    /// <summary>For a command on an existing request. The result includes the caller, for whom the command is tried first.</summary>
    /// <returns>Null if every version can execute the command.</returns>
    public static (SchemaRequirement Requirement, Caller Caller)? Of(Guid id, ApprovalCommand command) => command switch
    {
        ApprovalCommand.ReleaseRun own when own.Running == id => (new(NewFeature.OwnRelease, PreventsRollback: false), own.Caller),
        ApprovalCommand.ReleaseRun release => (new(NewFeature.Order, PreventsRollback: false), release.Caller),
        ApprovalCommand.Pseudonymize rename => (new(NewFeature.Governance), rename.Caller),
        ApprovalCommand.Override { Inputs: not null } decide => (new(NewFeature.OverrideInputs), decide.Caller),
        ApprovalCommand.ReportResult report => (new(NewFeature.Workloads), report.Caller),
        ApprovalCommand.CastVote { Caller.Person.Account.ResetAt: not null } vote => (new(NewFeature.VotesAfterReset), vote.Caller),
        ApprovalCommand.Revoke revoke => (new(NewFeature.Revocations), revoke.Caller),
        _ => null,
    };

    /// <summary>For starting a freeze. This also covers exemptions, which are only sent for a frozen request.</summary>
    public static IEnumerable<SchemaRequirement> OfFreeze() => [new(NewFeature.Freezes)];

    /// <summary>For issuing or accepting a link that sets the password of a local account.</summary>
    public static IEnumerable<SchemaRequirement> OfInvitation() => [new(NewFeature.LocalAccounts)];

    /// <summary>For adding a passkey, which an older version would let Forgot password replace.</summary>
    public static IEnumerable<SchemaRequirement> OfPasskey() => [new(NewFeature.Passkeys)];

    /// <summary>For replacing the logins of a user.</summary>
    /// <param name="logins">Null if the change keeps the logins.</param>
    public static IEnumerable<SchemaRequirement> OfLogins(IReadOnlyList<Principal>? logins)
    {
        if (logins?.Count > 0)
            yield return new(NewFeature.Logins);
    }

    /// <summary>For erasing a person. An erasure that stopped at its first pseudonym would leave the person half erased.</summary>
    public static IEnumerable<SchemaRequirement> OfPersonErasure() => [new(NewFeature.Governance, PreventsRollback: false)];

    /// <summary>For starting a node. Each requirement comes with the name of the setting that causes it.</summary>
    public static IEnumerable<(SchemaRequirement Requirement, string Setting)> OfSettings(
        TimeSpan minimumRetention, bool hasWorkloads, bool hasAdminApprovals)
    {
        if (minimumRetention > TimeSpan.Zero)
            yield return (new(NewFeature.Governance), "Retention:Minimum");
        if (hasWorkloads)
            yield return (new(NewFeature.Workloads), "Auth:Workloads");
        if (hasAdminApprovals)
            yield return (new(NewFeature.Administration), "Approvals:Admin");
    }

    private static bool NeedsFacts(PolicyDocument policy) =>
        policy.UsesFacts()
        || policy.TimeZone is not null
        || policy.Everyone == true
        || policy.Examples?.Any(example => example?.UsesFacts() == true) == true
        || policy.Form?.Any(field => field?.UsesFormats() == true) == true;
}
