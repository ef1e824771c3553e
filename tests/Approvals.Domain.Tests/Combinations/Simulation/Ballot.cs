using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>A standing vote to approve.</summary>
/// <param name="Stage">The index among the stages that apply.</param>
/// <param name="Rights">The voter's own right, and every right that was delegated to the voter, directly or indirectly.</param>
internal sealed record Ballot(Principal Voter, int Stage, IReadOnlyList<Right> Rights, AllowanceGrant? Grant);
