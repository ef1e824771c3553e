using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Contract;

public abstract class StatisticsContract : JournalContract
{
    [Fact]
    [Trait("Tier", "Exhaustive")]
    public async Task Only_the_largest_workflows_are_listed_when_each_run_has_an_id_of_its_own()
    {
        var now = await NowAsync();
        JournalEntry Create(int run) => CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { WorkflowId = $"run-{run}" }));
        await AppendAllAsync(Enumerable.Range(0, 1_005).Append(7).Select(Create));

        var report = await Services.GetRequiredService<IApprovalReader>().StatisticsAsync(null, null, default);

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
}
