namespace Approvals.Cli.Service;

/// <param name="Policies">Null if the freeze covers every request that is not under a policy in <paramref name="Except"/>.</param>
internal sealed record Freeze(
    Guid Id, string? Reason, string[]? Policies, string[]? Except, DateTimeOffset From, DateTimeOffset? Until, bool Active,
    Guid? ScheduleId = null);
