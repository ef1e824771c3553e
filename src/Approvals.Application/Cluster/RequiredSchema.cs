using Approvals.Application.AdminLog;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Principals;

namespace Approvals.Application.Cluster;

/// <summary>Says which schema each kind of write requires. <see cref="SchemaGuard"/> enforces the result.</summary>
public static class RequiredSchema
{
    /// <summary>For a command on an existing request. The result includes the caller, for whom the command is tried first.</summary>
    /// <returns>Null if the previous release can execute the command.</returns>
    public static (SchemaRequirement Requirement, Caller Caller)? Of(ApprovalCommand command) => command switch
    {
        _ => null,
    };

    /// <summary>For new versions of policies. Each field declares whether the previous release can ignore it.</summary>
    /// <returns>Null if the previous release can enforce all of them.</returns>
    public static SchemaRequirement? Of(IEnumerable<NamedPolicy> policies, AdminCall call) => Of(policies, call, PolicyFieldCatalog.Fields);

    /// <summary>The same for the given declarations, because a release can have no guarded field.</summary>
    public static SchemaRequirement? Of(IEnumerable<NamedPolicy> policies, AdminCall call, IReadOnlyList<PolicyField> fields)
    {
        if (!policies.Any(policy => !policy.IsDeleted && ExcludesPreviousRelease(policy.Document, fields)))
            return null;
        // A trial only leads to a proposal, which may be rejected.
        return call.IsTrial ? SchemaRequirement.NoOlderNodeRunning : SchemaRequirement.NoOlderNodeAgain;
    }

    private static bool ExcludesPreviousRelease(PolicyDocument policy, IReadOnlyList<PolicyField> fields) =>
        fields.Any(field => field.ExcludesPreviousRelease?.Invoke(policy) == true);
}
