using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Domain.NamedPolicies;
using Approvals.Http.Authentication;

namespace Approvals.Host.Operations.Commands;

/// <summary>Reads the <see cref="PolicyWarnings"/> and <see cref="StageWarnings"/> of all policies in force for <c>doctor</c>.</summary>
internal static class PolicyWarningCheck
{
    /// <param name="storage">The storage services of a database whose schema is up to date.</param>
    public static async Task<IReadOnlyList<PolicyWarning>> RunAsync(IServiceProvider storage, AuthOptions auth, CancellationToken cancellationToken)
    {
        var changes = await storage.GetRequiredService<INamedPolicyStore>().NewestAsync(cancellationToken);
        var directory = auth.Scim is null ? null : storage.GetRequiredService<IDirectoryGroupStore>();
        List<NamedPolicy> policies = [.. new PolicySet(changes.Select(change => change.ToPolicy())).InForce];
        return
        [
            .. await PolicyWarnings.FindAsync(policies, directory, cancellationToken),
            .. await StageWarnings.FindAsync(policies, storage.GetRequiredService<IKnownMembers>(), cancellationToken),
        ];
    }
}
