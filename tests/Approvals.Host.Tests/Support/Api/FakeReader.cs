using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>
/// Reads from the store of <see cref="InMemoryGateway"/>. It supports only the filters that these tests use.
/// The real reader has its own tests.
/// </summary>
internal sealed class FakeReader(InMemoryGateway world) : IApprovalReader, IRecentCreates
{
    public Task<RecentCreates> CountAsync(Principal requester, TimeSpan span, bool onlyAsked, CancellationToken cancellationToken) => Task.FromResult(new RecentCreates(0, null));

    public int Finds { get; private set; }

    public PendingFilter? LastPending { get; private set; }

    public HistoryFilter? LastHistory { get; private set; }

    public StatisticsFilter? LastStatistics { get; private set; }

    public Task<Approval?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        Check();
        // Because tests change the approval as soon as they see the count, we count after the read.
        var approval = world.Store.Find(id);
        Finds++;
        return Task.FromResult(approval);
    }

    public Task<ApprovalList> PendingAsync(Caller reader, PendingFilter filter, CancellationToken cancellationToken)
    {
        Check();
        LastPending = filter;
        var found = world.Store.All().OfType<Approval.Pending>()
            .Where(approval => Visibility.MayRead(approval, reader))
            .Where(approval => filter.Priority is null || approval.Request.Priority == filter.Priority)
            .Where(approval => filter.WorkflowId is null || approval.Request.WorkflowId == filter.WorkflowId)
            .Where(approval => filter.Words.All(word => approval.Request.Title.Contains(word, StringComparison.OrdinalIgnoreCase)));
        var sorted = filter.Sort switch
        {
            PendingSort.Created => found.OrderBy(approval => approval.CreatedAt),
            PendingSort.Priority => found.OrderByDescending(approval => approval.Request.Priority).ThenBy(approval => approval.CreatedAt),
            _ => found.OrderBy(approval => approval.Deadline ?? DateTimeOffset.MaxValue),
        };
        return Page(sorted.ThenBy(approval => approval.Id), filter.After, filter.Limit, hasPriority: filter.Sort == PendingSort.Priority);
    }

    public Task<ApprovalList> HistoryAsync(Caller reader, HistoryFilter filter, CancellationToken cancellationToken)
    {
        Check();
        LastHistory = filter;
        var found = world.Store.All().OfType<Approval.Decided>()
            .Where(approval => Visibility.MayRead(approval, reader))
            .Where(approval => filter.Status is null || ApprovalView.StatusOf(approval) == filter.Status)
            .Where(approval => filter.IsAutomatic is null || filter.IsAutomatic == IsAutomatic(approval))
            .OrderByDescending(approval => approval.Decision.At).ThenBy(approval => approval.Id);
        return Page(found, filter.After, filter.Limit);
    }

    public Task<IReadOnlyList<JournalRow>> AuditAsync(Guid id, int afterVersion, CancellationToken cancellationToken)
    {
        Check();
        return Task.FromResult<IReadOnlyList<JournalRow>>([.. world.Store.Rows(id).Where(row => row.Version > afterVersion)]);
    }

    public Task<StatisticsReport> StatisticsAsync(StatisticsFilter filter, CancellationToken cancellationToken)
    {
        Check();
        LastStatistics = filter;
        var none = new DurationStatistics(null, null, null);
        return Task.FromResult(new StatisticsReport
        {
            Total = world.Store.All().Count,
            Revoked = 0,
            ByOutcome = new Dictionary<string, long>(StringComparer.Ordinal) { ["pending"] = 1 },
            ByCause = new Dictionary<string, long>(StringComparer.Ordinal),
            TimeToDecisionMs = new DurationStatistics(1.5, 1, 2),
            TimeoutRate = 0.25,
            EscalationRate = 0,
            ActiveApprovers = 1,
            PerWorkflow = [new WorkflowStatistics { WorkflowId = null, Total = 1, Approved = 0, Rejected = 0, Cancelled = 0, Pending = 1, TimeToDecisionMs = none }],
            PerPolicy =
            [
                new() { Policy = "deploy", Total = 1, Approved = 0, Rejected = 0, Cancelled = 0, Pending = 1, TimeToDecisionMs = none },
            ],
            PerDeployment =
            [
                new() { Service = "shop", Environment = "production", Runs = 40, Failed = 2, Rollbacks = 1, TimeToDecisionMs = none },
            ],
            PerApprover = [new ApproverStatistics(Principal.User("ann"), 1, 0, none)],
        });
    }

    public Task<IReadOnlyDictionary<Guid, int>> VersionsAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<Guid, int>>(world.Store.All().Where(approval => ids.Contains(approval.Id)).ToDictionary(approval => approval.Id, approval => approval.Version));

    public Task PingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static bool IsAutomatic(Approval.Decided approval) =>
        approval.Decision is { Outcome: Outcome.Approved, Cause: Cause.Auto or Cause.Allowance };

    private static Task<ApprovalList> Page(IEnumerable<Approval> sorted, PageKey? after, int limit, bool hasPriority = false)
    {
        var rest = (after is null ? sorted : sorted.SkipWhile(approval => approval.Id != after.Id).Skip(1)).ToList();
        var next = rest.Count > limit ? new PageKey(rest[limit - 1].CreatedAt, hasPriority ? rest[limit - 1].Request.Priority : null, rest[limit - 1].Id) : null;
        return Task.FromResult(new ApprovalList([.. rest.Take(limit)], [], next));
    }

    private void Check()
    {
        if (world.Failure is not null)
            throw world.Failure;
    }
}
