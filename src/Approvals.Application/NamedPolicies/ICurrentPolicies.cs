using Approvals.Domain.NamedPolicies;

namespace Approvals.Application.NamedPolicies;

/// <summary>Reads the named policies from the database.</summary>
public interface ICurrentPolicies
{
    /// <summary>The newest versions, including every change that was acknowledged before this call.</summary>
    Task<PolicySet> CurrentAsync();

    /// <summary>The versions that this node read last. They may be outdated, so a decision based on them must be confirmed.</summary>
    Task<PolicySet> KnownAsync();
}
