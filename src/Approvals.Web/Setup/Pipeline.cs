using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Web.Setup;

/// <summary>The service for which the checklist creates a key, and a policy that lists it.</summary>
public sealed record Pipeline(Principal Service, string Policy)
{
    /// <summary>True if the service already has a credential that can create requests.</summary>
    public bool HasKey { get; init; }

    /// <summary>Null if no other policy lists the service. Otherwise, the checklist offers no key.</summary>
    public PolicyChoice? Choice { get; init; }

    /// <summary>Why the policy would refuse the test command; null if it would accept the command.</summary>
    public string? Refusal { get; init; }
}
