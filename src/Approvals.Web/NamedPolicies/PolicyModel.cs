using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.NamedPolicies;

/// <param name="Policy">The version that is shown.</param>
/// <param name="Changes">All changes of the policy, newest first.</param>
public sealed record PolicyModel(NamedPolicy Policy, IReadOnlyList<NamedPolicy> Changes, DateTimeOffset Now)
{
    /// <summary>The warnings about the version that is shown.</summary>
    public IReadOnlyList<PolicyWarning> Warnings { get; init; } = [];

    public bool CanEdit { get; init; }

    /// <summary>True for operators and auditors.</summary>
    public bool ReadsEverything { get; init; }

    /// <summary>True after the user has saved the policy.</summary>
    public bool IsSaved { get; init; }

    /// <summary>The version before a change; null if there was none.</summary>
    /// <param name="index">That of the change.</param>
    public NamedPolicy? WrittenBefore(int index) => Changes.Skip(index + 1).FirstOrDefault(change => !change.IsDeleted);
}
