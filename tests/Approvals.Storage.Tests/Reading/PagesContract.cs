using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The queries of the web pages that are not lists: what was approved before, and decisions per day.</summary>
public abstract class PagesContract(SeededDatabase seeded, ITestOutputHelper output)
{
    [Fact]
    [Trait("Tier", "CI")]
    public async Task Earlier_approval_is_the_newest_approved_one_of_the_workflow_and_job_that_the_caller_may_read()
    {
        var earlier = seeded.Services.GetRequiredService<IEarlierApprovals>();
        var found = 0;
        var random = RandomApprovals.WithReportedSeed(output);
        for (var i = 0; i < Rounds.Of(60); i++)
        {
            var caller = random.AnyCaller();
            foreach (var approval in seeded.Approvals.Take(80))
            {
                var expected = approval.Request.WorkflowId is null ? null : seeded.Approvals
                    .Where(other => other is Approval.Decided { Decision.Outcome: Outcome.Approved } && string.CompareOrdinal(other.Id.ToString(), approval.Id.ToString()) < 0)
                    .Where(other => (other.Request.WorkflowId, other.Request.JobId) == (approval.Request.WorkflowId, approval.Request.JobId))
                    .OrderByDescending(other => other.Id.ToString(), StringComparer.Ordinal)
                    .Where(other => approval.Request.Concurrency is not { } concurrency || other.Request.Concurrency == concurrency).Take(IEarlierApprovals.SearchDepth)
                    .FirstOrDefault(other => Visibility.MayRead(other, caller));
                var before = await earlier.ApprovedBeforeAsync(approval, caller, default);
                (before?.Id).ShouldBe(expected?.Id);
                found += expected is null ? 0 : 1;
            }
        }

        found.ShouldBeGreaterThan(50);
    }

    [Fact]
    public async Task Decisions_are_counted_once_on_their_day()
    {
        var decided = seeded.Approvals.OfType<Approval.Decided>().Select(approval => approval.Decision).ToList();
        var (from, to) = (decided.Min(decision => decision.At), decided.Max(decision => decision.At));
        var counts = await seeded.Services.GetRequiredService<IDecisionCounts>().PerDayAsync(new() { From = from, To = to }, default);
        // The end is exclusive.
        var within = decided.Where(decision => decision.At < to).GroupBy(decision => DateOnly.FromDateTime(decision.At.UtcDateTime)).OrderBy(day => day.Key);
        counts.ShouldBe(within.Select(day => new DecisionCount(
            day.Key, Of(day, Outcome.Approved), Of(day, Outcome.Rejected), Of(day, Outcome.Cancelled))));

        static long Of(IEnumerable<Decision> decisions, Outcome outcome) => decisions.LongCount(decision => decision.Outcome == outcome);
    }
}
