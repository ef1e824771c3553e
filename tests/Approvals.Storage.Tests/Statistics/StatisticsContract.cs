using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Reading;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Statistics;

public abstract class StatisticsContract : JournalContract
{
    private static readonly Condition Always = new() { Path = "", Op = "exists" };

    private IApprovalReader Reader => Services.GetRequiredService<IApprovalReader>();

    [Fact]
    public async Task Every_filter_gives_the_figures_of_a_computation_in_memory()
    {
        var start = (await NowAsync()).AddDays(-1);
        var all = await StoreMixAsync(start);
        (DateTimeOffset? From, DateTimeOffset? To)[] periods = [(null, null), (start.AddSeconds(5), start.AddSeconds(20))];
        var filters =
            from period in periods
            from isAutomatic in new bool?[] { null, true, false }
            from policy in new[] { null, "agents", "unknown" }
            select new StatisticsFilter { From = period.From, To = period.To, IsAutomatic = isAutomatic, Policy = policy };

        foreach (var filter in filters)
        {
            var selected = all.FindAll(approval => ReferenceStatistics.Selects(filter, approval));
            var expected = ReferenceStatistics.Of(selected.FindAll(approval => IsInPeriod(filter, approval.CreatedAt)));
            var report = await Reader.StatisticsAsync(filter, default);
            ReferenceStatistics.Text(report).ShouldBe(ReferenceStatistics.Text(expected), filter.ToString());

            var days = await Services.GetRequiredService<IDecisionCounts>().PerDayAsync(filter, default);
            var decided = selected.OfType<Approval.Decided>().LongCount(approval => IsInPeriod(filter, approval.Decision.At));
            days.Sum(day => day.Approved + day.Rejected + day.Cancelled).ShouldBe(decided, filter.ToString());
        }
    }

    [Fact]
    public async Task Median_is_that_of_people_when_automatic_approvals_are_left_out()
    {
        var start = (await NowAsync()).AddDays(-1);
        var request = Some.Request(min: 1, timeoutMs: null);
        await StoreAsync(request, start, Some.Approve(Some.Ann));
        for (var i = 0; i < 3; i++)
            await StoreAsync(request with { AutoApprove = Always }, start);

        (await Reader.StatisticsAsync(new(), default)).TimeToDecisionMs.P50.ShouldBe(0);
        (await Reader.StatisticsAsync(new() { IsAutomatic = false }, default)).TimeToDecisionMs.P50.ShouldBe(600_000);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Only_the_largest_workflows_are_listed_when_each_run_has_an_id_of_its_own()
    {
        var now = await NowAsync();
        JournalEntry Create(int run) => CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { WorkflowId = $"run-{run}" }));
        await AppendAllAsync(Enumerable.Range(0, 1_005).Append(7).Select(Create));

        var report = await Reader.StatisticsAsync(new(), default);

        report.Total.ShouldBe(1_006);
        report.PerWorkflow.Count.ShouldBe(1_000);
        report.PerWorkflow[0].ShouldBe(new WorkflowStatistics
        {
            WorkflowId = "run-7",
            Total = 2,
            Approved = 0,
            Rejected = 0,
            Cancelled = 0,
            Pending = 2,
            TimeToDecisionMs = new DurationStatistics(null, null, null),
        });
    }

    private static bool IsInPeriod(StatisticsFilter filter, DateTimeOffset time) =>
        (filter.From is null || time >= filter.From) && (filter.To is null || time < filter.To);

    /// <summary>Stores one request per second. No policy is stored, as after a deletion, and a context only looks like one.</summary>
    private async Task<List<Approval>> StoreMixAsync(DateTimeOffset start)
    {
        var plain = Some.Request(min: 1, timeoutMs: null);
        ApprovalRequest[] requests =
        [
            plain with { Policy = new PolicyReference("agents", 1), WorkflowId = null },
            plain with { Policy = new PolicyReference("agents", 2) },
            plain with { Policy = new PolicyReference("deploy", 1) },
            plain with { Context = new RawJson("""{"policy":{"name":"agents"}}""") },
            plain,
        ];
        var erase = new ApprovalCommand.Erase(Some.Operator, "Requested");
        List<Approval> all = [];
        foreach (var request in requests)
        {
            await AddAsync(request with { AutoApprove = Always });
            await AddAsync(request with { AutoApprove = Always }, erase);
            await AddAsync(request);
            await AddAsync(request, Some.Approve(Some.Ann));
            await AddAsync(request, Some.Comment(Some.Bob, "Why?"), Some.Reject(Some.Bob), erase);
            await AddAsync(request, Some.Cancel());
        }

        return all;

        async Task AddAsync(ApprovalRequest request, params ApprovalCommand[] commands) =>
            all.Add(await StoreAsync(request, start.AddSeconds(all.Count), commands));
    }

    /// <summary>Each command follows the previous step after ten minutes.</summary>
    private async Task<Approval> StoreAsync(ApprovalRequest request, DateTimeOffset at, params ApprovalCommand[] commands)
    {
        var approval = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), at, Some.Create(request)));
        foreach (var command in commands)
        {
            at = at.AddMinutes(10);
            var entry = CommandSteps.Next(approval, at, command);
            (await AppendAsync(entry)).ShouldBeTrue();
            approval = entry.After;
        }

        return approval;
    }
}
