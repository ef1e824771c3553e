using System.Globalization;
using Approvals.Application.AdminLog;
using Approvals.Application.Holds;
using Approvals.Domain.Holds;
using Approvals.Domain.Requests;

namespace Approvals.Testing;

/// <summary>Writes freezes directly to the store, so that no node is told about them.</summary>
public static class TestFreezes
{
    public static AdminCall Call { get; } = new(Some.Operator.Self);

    /// <summary>A freeze of all requests that starts when it is stored.</summary>
    public static Freeze Incident() => new()
    {
        Id = Guid.CreateVersion7(),
        Reason = "Incident",
        From = DateTimeOffset.UnixEpoch,
        CreatedAt = DateTimeOffset.UnixEpoch,
        CreatedBy = Some.Operator.Self,
    };

    /// <summary>A span of three days in UTC that began a day ago, so that no test runs across its start or end.</summary>
    public static WeeklySpanSpec SpanAround(DateTimeOffset now) => new(
        now.UtcDateTime.AddDays(-1).ToString("ddd HH:mm", CultureInfo.InvariantCulture),
        now.UtcDateTime.AddDays(2).ToString("ddd HH:mm", CultureInfo.InvariantCulture));

    /// <summary>A schedule for all requests that is in force now.</summary>
    public static FreezeSchedule WeeklyAround(DateTimeOffset now) =>
        new FreezeScheduleSpec { Reason = "Weekend", TimeZone = "UTC", Weekly = [SpanAround(now)] }
            .Read(Guid.CreateVersion7(), Some.Operator.Self, now, new ValidationErrors())!;

    public static async Task<Guid> FreezeAllAsync(this IFreezeStore store) => (await store.StartAsync(Incident(), Call, default)).Freeze.Id;

    public static Task<bool> LiftAsync(this IFreezeStore store, Guid id) => store.LiftAsync(id, Call, default);
}
