using System.Globalization;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <summary>The section <c>Approvals:Admin</c>.</summary>
public sealed record TwoPersonOptions
{
    /// <summary>The users and groups who approve changes to the rules.</summary>
    public IReadOnlyList<Principal> Approvers { get; init; } = [];

    public int MinApprovers { get; init; } = 1;

    public TimeSpan Timeout { get; init; } = TimeSpan.FromDays(3);

    /// <summary>How long after its approval a change can be applied.</summary>
    public TimeSpan ValidFor { get; init; } = TimeSpan.FromHours(24);

    public bool IsEnabled => Approvers.Count > 0;

    /// <summary>Equal on all nodes that enforce the same rules. Null if two-person administration is off.</summary>
    public string? Digest => IsEnabled
        ? HashChain.Sha256(string.Create(CultureInfo.InvariantCulture, $"{MinApprovers}\n{Timeout.Ticks}\n{SortedApprovers}"))
        : null;

    private string SortedApprovers => string.Join('\n', Approvers.Select(approver => approver.Text).Order(StringComparer.Ordinal));

    /// <summary>A service needs one more approval, because one of the approvers could be behind its key.</summary>
    public int ApprovalsFor(Caller caller) => caller.Self.IsUser ? MinApprovers : MinApprovers + 1;
}
