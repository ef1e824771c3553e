namespace Approvals.Domain.Deployments;

/// <summary>The instances of one service in one environment.</summary>
/// <param name="Groups">Sorted by instance. It is empty if the service is not deployed there.</param>
public sealed record EnvironmentCell(string Environment, IReadOnlyList<GroupSummary> Groups)
{
    /// <summary>The policies that can deploy despite a freeze; null if no policy is frozen.</summary>
    public required IReadOnlyList<string>? FrozenExcept { get; init; }

    /// <summary>The preceding environment, if the service is live there, and could be deployed here but is not; otherwise null.</summary>
    public required string? OnlyIn { get; init; }

    public bool Differs => OnlyIn is not null || Groups.Any(group => group.DiffersFrom is not null);

    /// <summary>True if several instances have the same live commit with the same outcome, and nothing else is happening in them.</summary>
    public bool InstancesAgree => Groups.Count > 1
        && Groups.All(group => group is { Live.Commit: not null, Waiting.Count: 0 } && group.LaterRun() is null)
        && !Groups.Any(group => group.Live!.UncommittedCount > 0 || group.Live.RestoredAt is not null)
        && Groups.DistinctBy(group => (group.Live!.Commit, group.Live.Outcome, group.Live.Rollback, group.Live.Cause)).Count() == 1;

    /// <summary>If <see cref="InstancesAgree"/>, one summary for all of them. It has the latest start, and everyone who approved.</summary>
    public GroupSummary Merged()
    {
        var newest = Groups.MaxBy(group => group.Live!.StartedAt)!;
        var live = newest.Live! with { ApprovedBy = [.. Groups.SelectMany(group => group.Live!.ApprovedBy).Distinct()] };
        return newest with { Live = live, Latest = live };
    }
}
