using Approvals.Domain.Principals;

namespace Approvals.Web.Statistics;

/// <summary>How many requests wait for the vote of one principal.</summary>
/// <param name="Principal">Null: any approver.</param>
/// <param name="Since">When the oldest of these requests was created.</param>
public sealed record MissingVotes(Principal? Principal, int Requests, DateTimeOffset Since);
