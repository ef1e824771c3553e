namespace Approvals.Domain.Participants;

/// <summary>What a vote to approve allows for later requests, and what all of them together do.</summary>
/// <param name="Uses">How many requests.</param>
/// <param name="ForMs">For how long after the decision, in milliseconds.</param>
public sealed record AllowanceGrant(int Uses, long ForMs)
{
    /// <summary>The smallest figures of the votes; null if one of them grants nothing.</summary>
    public static AllowanceGrant? SmallestOf(IReadOnlyList<Vote> votes)
    {
        AllowanceGrant? smallest = null;
        foreach (var vote in votes)
        {
            if (vote.Allowance is not { } granted)
                return null;
            smallest = smallest is null ? granted : new AllowanceGrant(Math.Min(smallest.Uses, granted.Uses), Math.Min(smallest.ForMs, granted.ForMs));
        }

        return smallest;
    }
}
