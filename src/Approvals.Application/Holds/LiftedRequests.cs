using Approvals.Domain;

namespace Approvals.Application.Holds;

/// <summary>The ready requests that a lift would approve, and the approvals that it would let start.</summary>
/// <param name="Items">People's decisions, and then the automatic ones. In each part, the ready requests come first.</param>
/// <param name="Total">Includes the requests that do not fit in <paramref name="Items"/>.</param>
/// <param name="Hotfixes">The approvals that have bypassed the freeze with an exemption, an override or a policy that it omits.</param>
public sealed record LiftedRequests(IReadOnlyList<Approval> Items, int Total, IReadOnlyList<Approval> Hotfixes)
{
    /// <summary>Approvals without a time limit stay valid, and a long history must not prevent a lift.</summary>
    public const int SearchDepth = 2000;

    public static string Boundary { get; } =
        $"Only the last {SearchDepth} approvals before the freeze are checked, plus the last {SearchDepth} that were not immediate. "
        + "Actions that have reported success, and tool calls that were approved immediately, are not listed or counted.";
}
