using Approvals.Application.Changes;
using Approvals.Application.Gateway;
using Approvals.Application.Idempotency;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Starting;
using Approvals.Testing;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>A gateway without actors: it decides one command at a time, so nothing conflicts, and commits to a <see cref="MemoryApprovalStore"/>.</summary>
internal sealed class InMemoryGateway : IApprovalGateway, IJournal
{
    private readonly Lock sync = new();

    public InMemoryGateway() => Store = new MemoryApprovalStore(() => Now);

    public MemoryApprovalStore Store { get; }

    public FakeFeed Feed { get; } = new();

    public DateTimeOffset Now { get; set; } = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    /// <summary>While this is set, the gateway, its loads and the queries of <see cref="FakeReader"/> throw it.</summary>
    public Exception? Failure { get; set; }

    /// <summary>Runs before a command is decided.</summary>
    public Func<Task> Before { get; set; } = () => Task.CompletedTask;

    /// <summary>Receives the claims of starts, which a database stores in the same table.</summary>
    public ICollectedDecisions? Collected { get; set; }

    public int Version(Guid id) => Store.Find(id)!.Version;

    public Func<Guid> MakeId { get; set; } = Guid.CreateVersion7;

    public Guid NewId() => MakeId();

    public async Task<CommandResult> AskAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
    {
        await Before();
        if (Failure is not null)
            throw Failure;
        CommandResult result;
        lock (sync)
            result = Store.AnswerFromHolder(id, command) ?? Decide(id, command);
        if (command is ApprovalCommand.Start start && result.Refusal is null)
            await Collected!.CollectAsync(id, start.Run, cancellationToken);
        if (result.Approval is { } approval)
            Feed.Publish(new Change(approval.Id, approval.Version, approval as Approval.Decided));
        return result;
    }

    public Task<KeyedApproval?> FindByKeyAsync(string requester, string idempotencyKey, CancellationToken cancellationToken) =>
        Task.FromResult(Store.FindByKey(requester, idempotencyKey));

    public Task<LoadResult> LoadAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        Failure is { } failure ? Task.FromException<LoadResult>(failure) : Task.FromResult(Store.Load(ids));

    Task<LoadResult> IJournal.LoadSettledAsync(Guid id, CancellationToken cancellationToken) => throw new NotSupportedException();

    Task<AppendResult> IJournal.AppendAsync(JournalEntry entry, CancellationToken cancellationToken) => throw new NotSupportedException();

    private CommandResult Decide(Guid id, ApprovalCommand command)
    {
        var before = Store.Find(id);
        var result = Decider.Decide(id, before, StartFacts.LoadedWith(before, FreezeSet.None), command, Now);
        if (result.Events.Count > 0)
            Store.Append(CommandSteps.WithFixedSalt(id, before, result, (command as ApprovalCommand.Create)?.Key)).Rejection.ShouldBeNull();
        return new CommandResult(Store.Find(id), result.Refusal, result.Refusal is null && result.Changed);
    }
}
