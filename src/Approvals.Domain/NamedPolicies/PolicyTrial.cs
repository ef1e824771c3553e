using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.NamedPolicies;

/// <summary>The assumptions under which previews, the editor and examples try a policy.</summary>
public static class PolicyTrial
{
    private const string Sample = "sample";

    /// <summary>A user is also the initiator of their request, so a policy that requires an initiator can be tried.</summary>
    public static Principal Requester { get; } = Principal.User("sample-requester");

    public static Workload WorkloadOf(RawJson claims) => new(Issuer: Sample, claims, Run: Sample);

    /// <summary>The requester's groups are unknown in a trial, so the trial assumes that the requester may use the policy.</summary>
    public static NamedPolicy ForAnyRequester(NamedPolicy policy) =>
        new(policy.Name, policy.Version, policy.Document with { Requesters = null })
        {
            UpdatedAt = policy.UpdatedAt,
            UpdatedBy = policy.UpdatedBy,
            AcceptsAnyInitiator = policy.AcceptsAnyInitiator,
        };
}
