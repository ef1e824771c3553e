using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Deliveries;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.PersonalData;
using Approvals.Application.Reading;
using Approvals.Domain;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Application.Tests.PersonalData;

public sealed class ApprovalRetentionTests
{
    private readonly History history = new();

    [Fact]
    public async Task Restarted_node_examines_only_what_expired_since_the_last_round()
    {
        List<Guid> earlier = [history.Add(DecidedAs.Automatic), history.Add(DecidedAs.Automatic)];
        await RunNewNodeAsync();
        var later = history.Add(DecidedAs.Automatic);

        await RunNewNodeAsync();

        history.Examined.ShouldBe(earlier.Append(later));
        history.Erased.ShouldBe(history.Examined);
    }

    [Fact]
    public async Task Backlog_of_automatic_approvals_does_not_delay_other_requests()
    {
        List<Guid> backlog = [history.Add(DecidedAs.Automatic), history.Add(DecidedAs.Automatic), history.Add(DecidedAs.Automatic)];
        var rejected = history.Add(DecidedAs.Rejected);

        await RunNewNodeAsync();

        history.Erased.ShouldBe([backlog[0], rejected, backlog[1], backlog[2]]);
    }

    [Fact]
    public async Task Failed_erasure_is_retried_without_examining_later_approvals_in_every_round()
    {
        var failing = history.Add(DecidedAs.Automatic);
        var next = history.Add(DecidedAs.Automatic);
        history.Failing = failing;
        using var node = NewNode();

        await node.EraseAsync(default);
        await node.EraseAsync(default);
        history.Examined.ShouldBe([failing, next]);
        history.Erased.ShouldBe([next]);

        history.Failing = null;
        await node.EraseAsync(default);
        history.Erased.ShouldBe([next, failing]);
    }

    [Fact]
    public async Task Failed_erasure_is_retried_after_a_restart()
    {
        var failing = history.Add(DecidedAs.Automatic);
        var next = history.Add(DecidedAs.Automatic);
        history.Failing = failing;
        await RunNewNodeAsync();
        history.Failing = null;

        await RunNewNodeAsync();

        history.Erased.ShouldBe([next, failing]);
    }

    private async Task RunNewNodeAsync()
    {
        using var node = NewNode();
        await node.EraseAsync(default);
    }

    private ApprovalRetention NewNode()
    {
        var day = TimeSpan.FromDays(1);
        var options = new RetentionOptions { Approvals = [new(DecidedAs.Automatic, day), new(DecidedAs.Rejected, day)] };
        var commands = new ApprovalCommandService(history, null!, null!, null!, null!, history, null!, null!, null!, null!, null!);
        return new(history, commands, new FirstShard(), options, null!, null!, new NoPauses(), NullLogger<ApprovalRetention>.Instance);
    }

    /// <summary>Approvals that are all old enough. Each batch has one approval.</summary>
    private sealed class History : IExpiredApprovals, IApprovalGateway, IDeliveryLog
    {
        private readonly List<(Guid Id, DecidedAs Ending)> decided = [];
        private readonly Dictionary<DecidedAs, PageKey> saved = [];

        public List<Guid> Examined { get; } = [];

        public List<Guid> Erased { get; } = [];

        public Guid? Failing { get; set; }

        public Guid Add(DecidedAs ending)
        {
            var id = NewId();
            decided.Add((id, ending));
            return id;
        }

        public Guid NewId() => Guid.NewGuid();

        public Task<ExpiredApprovals> FindAsync(ApprovalRetentionRule rule, PageKey? after, CancellationToken cancellationToken)
        {
            var start = decided.FindIndex(approval => approval.Id == after?.Id) + 1;
            var index = decided.FindIndex(start, approval => approval.Ending == rule.Ending);
            if (index < 0)
                return Task.FromResult(new ExpiredApprovals([], null));
            var id = decided[index].Id;
            Examined.Add(id);
            return Task.FromResult(new ExpiredApprovals(Erased.Contains(id) ? [] : [id], new PageKey(null, null, id)));
        }

        public Task<PageKey?> LoadProgressAsync(ApprovalRetentionRule rule, CancellationToken cancellationToken) =>
            Task.FromResult<PageKey?>(saved.GetValueOrDefault(rule.Ending));

        public Task SaveProgressAsync(ApprovalRetentionRule rule, PageKey progress, CancellationToken cancellationToken)
        {
            saved[rule.Ending] = progress;
            return Task.CompletedTask;
        }

        public Task<CommandResult> AskAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
        {
            if (id == Failing)
                throw new JournalUnavailableException("The state cannot be read.");
            Erased.Add(id);
            return Task.FromResult(new CommandResult(null, null, Changed: true));
        }

        public Task EraseTextsAsync(Guid approvalId, CancellationToken cancellationToken) => Task.CompletedTask;

        public Task<IReadOnlyList<DeliveryRecord>> OfApprovalAsync(Guid approvalId, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<DeliveryRecord?> RetryAsync(Guid id, string? key, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }

    private sealed class FirstShard : IShards
    {
        public IReadOnlyList<short> Hosted => [0];

        public IReadOnlyList<short> Unhosted => [];
    }

    private sealed class NoPauses : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
