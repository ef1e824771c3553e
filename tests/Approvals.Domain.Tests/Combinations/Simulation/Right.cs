using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>One person's right to vote, with the groups that the person had when they voted or delegated.</summary>
internal sealed class Right(Caller owner, Principal? delegatedTo = null)
{
    public Caller Owner => owner;

    public Principal? DelegatedTo => delegatedTo;

    /// <summary>True once the delegation of this right was revoked.</summary>
    public bool IsRevoked { get; set; }
}
