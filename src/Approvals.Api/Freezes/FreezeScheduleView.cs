using Approvals.Application.Freezes;
using Approvals.Domain.Principals;

namespace Approvals.Api.Freezes;

/// <summary>A freeze that repeats every week.</summary>
public sealed record FreezeScheduleView(Guid Id, string Reason, string TimeZone, IReadOnlyList<WeeklySpanView> Weekly, Principal CreatedBy)
{
    /// <inheritdoc cref="FreezeView.Policies"/>
    public required IReadOnlyList<string>? Policies { get; init; }

    /// <inheritdoc cref="FreezeView.Except"/>
    public required IReadOnlyList<string> Except { get; init; }

    /// <inheritdoc cref="FreezeView.Environments"/>
    public required IReadOnlyList<string>? Environments { get; init; }

    /// <inheritdoc cref="FreezeView.Services"/>
    public required IReadOnlyList<string>? Services { get; init; }

    /// <inheritdoc cref="ListedSchedule.Next"/>
    public required FreezeView? Next { get; init; }

    public required IReadOnlyList<string> Warnings { get; init; }

    internal static FreezeScheduleView Of(ListedSchedule listed, DateTimeOffset now)
    {
        var schedule = listed.Schedule;
        var weekly = schedule.Weekly.Select(span => new WeeklySpanView(span.From.ToString(), span.Until.ToString()));
        return new FreezeScheduleView(schedule.Id, schedule.Reason, schedule.TimeZone, [.. weekly], schedule.CreatedBy)
        {
            Policies = schedule.Policies,
            Except = schedule.Except,
            Environments = schedule.Environments,
            Services = schedule.Services,
            Next = listed.Next is { } next ? FreezeView.Of(next, next.IsActiveAt(now)) : null,
            Warnings = listed.Warnings,
        };
    }
}
