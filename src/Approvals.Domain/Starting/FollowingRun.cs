namespace Approvals.Domain.Starting;

/// <summary>A request that started after a commit's latest run in the same group.</summary>
/// <param name="Commit">Null if the request named none.</param>
public sealed record FollowingRun(string? Commit, bool IsRollback, DateTimeOffset CreatedAt)
{
    /// <summary>Finds the first rollback that returned neither to the commit nor to one that was deployed after it.</summary>
    /// <param name="following">Oldest first.</param>
    /// <returns>Null if the commit has not been rolled back.</returns>
    public static FollowingRun? RollbackOf(string commit, IEnumerable<FollowingRun> following)
    {
        HashSet<string> later = [commit];
        foreach (var run in following)
        {
            if (run.IsRollback && (run.Commit is null || !later.Contains(run.Commit)))
                return run;
            if (run.Commit is not null)
                later.Add(run.Commit);
        }

        return null;
    }
}
