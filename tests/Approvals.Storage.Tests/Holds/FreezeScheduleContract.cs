using Approvals.Application.AdminLog;
using Approvals.Application.Holds;
using Approvals.Domain.Holds;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Holds;

/// <summary>A schedule's occurrences are stored once, ahead of time, and before a node reads the freezes.</summary>
public abstract class FreezeScheduleContract : CommandContract
{
    protected IFreezeScheduleStore Schedules => Services.GetRequiredService<IFreezeScheduleStore>();

    private IFreezeStore Freezes => Services.GetRequiredService<IFreezeStore>();

    [Fact]
    public async Task New_schedule_freezes_immediately_and_for_at_least_eight_weeks()
    {
        var schedule = await AddAsync();

        (await Schedules.AddAsync(schedule, TestFreezes.Call, default)).IsNew.ShouldBeFalse();
        (await Schedules.ListAsync(default)).ShouldHaveSingleItem().Weekly.ShouldBe(schedule.Weekly);
        var open = await OpenAsync();
        var now = await NowAsync();
        open.ShouldAllBe(freeze => freeze.ScheduleId == schedule.Id);
        open.Count(freeze => freeze.IsActiveAt(now)).ShouldBe(1);
        open[^1].From.ShouldBeGreaterThan(now.AddDays(8 * 7));
        (await LoggedAsync("freeze.scheduled"), await LoggedAsync("freeze.started")).ShouldBe((1, open.Count));
    }

    [Fact]
    public async Task Lifted_occurrence_does_not_return()
    {
        await AddAsync();
        var before = await OpenAsync();
        await Freezes.LiftAsync(before[0].Id);
        await Freezes.LiftAsync(before[3].Id);
        await Database.QueryAsync($"DELETE FROM freezes WHERE id = {Database.Literal(before[^1].Id)}");

        await Schedules.WriteOccurrencesAsync(default);

        (await OpenAsync()).Select(freeze => freeze.Id).ShouldBe(before.Except([before[0], before[3]]).Select(freeze => freeze.Id));
    }

    [Fact]
    public async Task Removal_lifts_only_the_freezes_of_the_schedule_and_is_final()
    {
        var schedule = await AddAsync();
        var occurrences = (await OpenAsync()).Count;
        var incident = await Freezes.FreezeAllAsync();
        var trial = TestFreezes.Call with { IsTrial = true };
        var proposed = await Should.ThrowAsync<AdminTrialException>(() => Schedules.RemoveAsync(schedule.Id, trial, default));
        proposed.Changes.ShouldHaveSingleItem().Type.ShouldBe("freeze.schedule-removed");

        (await Schedules.RemoveAsync(schedule.Id, TestFreezes.Call, default)).ShouldBeTrue();
        (await Schedules.RemoveAsync(schedule.Id, TestFreezes.Call, default)).ShouldBeTrue();
        (await Schedules.RemoveAsync(incident, TestFreezes.Call, default)).ShouldBeFalse();
        await Schedules.AddAsync(schedule, TestFreezes.Call, default);
        await Schedules.WriteOccurrencesAsync(default);

        (await Schedules.ListAsync(default)).ShouldBeEmpty();
        (await OpenAsync()).ShouldHaveSingleItem().Id.ShouldBe(incident);
        (await LoggedAsync("freeze.schedule-removed"), await LoggedAsync("freeze.lifted")).ShouldBe((1, occurrences));
    }

    protected async Task<FreezeSchedule> AddAsync() =>
        (await Schedules.AddAsync(TestFreezes.WeeklyAround(await NowAsync()), TestFreezes.Call, default)).Schedule;

    protected async Task<IReadOnlyList<Freeze>> OpenAsync() => (await Freezes.LoadAsync(default)).All;

    protected async Task<int> LoggedAsync(string type) =>
        (await Database.QueryAsync($"SELECT position FROM admin_log WHERE type = '{type}'")).Count;
}
