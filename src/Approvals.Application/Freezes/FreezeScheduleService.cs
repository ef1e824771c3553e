using Approvals.Application.AdminLog;
using Approvals.Application.Holds;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Protection;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts.Summary;

namespace Approvals.Application.Freezes;

/// <summary>Creates, lists and removes freeze schedules. A removal is protected like a lift.</summary>
public sealed class FreezeScheduleService(
    IFreezeScheduleStore store, FreezeService freezes, FreezeCache cache, ICurrentPolicies policies, IProtectedCalls protectedCalls,
    DatabaseClock clock)
{
    private static readonly Refusal NotAnOperator = new(RefusalCode.Forbidden, "Only operators can create or remove a freeze schedule.");

    private static readonly Refusal NotFound = new(RefusalCode.NotFound, "There is no freeze schedule with this ID.");

    public async Task<IReadOnlyList<ListedSchedule>> ListAsync(Caller caller, CancellationToken cancellationToken) =>
        await DescribeAsync(await store.ListAsync(cancellationToken), caller, cancellationToken);

    /// <summary>The occurrences and warnings that the schedule would have. Nothing is stored.</summary>
    public async Task<ScheduleResult> PreviewAsync(FreezeScheduleSpec spec, Caller caller, CancellationToken cancellationToken)
    {
        var (schedule, refusal) = await ReadAsync(spec, caller, key: null);
        if (schedule is null)
            return Refuse(refusal!);

        var warnings = await WarningsOfAsync(schedule, cancellationToken);
        return new ScheduleResult(new ListedSchedule(schedule, schedule.OccurrencesAt(schedule.CreatedAt), warnings), null, Changed: false);
    }

    public async Task<ScheduleResult> CreateAsync(
        FreezeScheduleSpec spec, Caller caller, IdempotencyKey? key, CancellationToken cancellationToken)
    {
        var (schedule, refusal) = await ReadAsync(spec, caller, key);
        if (schedule is null)
            return Refuse(refusal!);

        var call = AdminCall.Of(caller);
        var (stored, isNew) = await store.AddAsync(schedule, call, cancellationToken);
        if (!isNew && !schedule.IsSameAs(stored))
            return Refuse(Refusal.KeyReused);

        var listed = await DescribeAsync([stored], caller, cancellationToken);
        return new ScheduleResult(listed[0], null, isNew);
    }

    /// <returns>Null if the schedule was removed, by this call or an earlier one.</returns>
    public async Task<Refusal?> RemoveAsync(Guid id, Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.Is(Roles.Operator))
            return NotAnOperator;

        var removal = new ProtectedCall.RemoveFreezeSchedule(id);
        var exists = await protectedCalls.RunAsync(
            caller, removal, call => store.RemoveAsync(id, call, cancellationToken), cancellationToken);
        await cache.ReadAsync(cancellationToken);
        return exists ? null : NotFound;
    }

    private static ScheduleResult Refuse(Refusal refusal) => new(null, refusal, Changed: false);

    private async Task<(FreezeSchedule? Schedule, Refusal? Refusal)> ReadAsync(FreezeScheduleSpec spec, Caller caller, IdempotencyKey? key)
    {
        if (!caller.Is(Roles.Operator))
            return (null, NotAnOperator);

        var errors = new ValidationErrors();
        var schedule = spec.Read(FreezeCreation.IdFor(key), AdminCall.Of(caller).Actor, clock.RequireNow(), errors);
        await FreezeCreation.CheckNamesAsync(schedule, policies, errors);
        if (schedule is null || errors.Any)
            return (null, Refusal.Invalid(errors.ToErrors()));
        return (schedule, null);
    }

    private async Task<IReadOnlyList<string>> WarningsOfAsync(FreezeSchedule schedule, CancellationToken cancellationToken) =>
        [.. await freezes.ScopeWarningsOfAsync(schedule, cancellationToken), .. FreezeWarnings.Of(schedule, await policies.CurrentAsync())];

    private async Task<IReadOnlyList<ListedSchedule>> DescribeAsync(
        IReadOnlyList<FreezeSchedule> schedules, Caller caller, CancellationToken cancellationToken)
    {
        if (schedules.Count == 0)
            return [];

        var occurrences = (await freezes.ListAsync(cancellationToken)).ToLookup(freeze => freeze.ScheduleId);
        var listed = new List<ListedSchedule>();
        foreach (var schedule in schedules)
        {
            var warnings = caller.Is(Roles.Operator) ? await WarningsOfAsync(schedule, cancellationToken) : [];
            listed.Add(new ListedSchedule(schedule, [.. occurrences[schedule.Id]], warnings));
        }

        return listed;
    }
}
