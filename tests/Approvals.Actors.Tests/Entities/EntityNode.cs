using Akka.Actor;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Tests.Cluster;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ClusterNode = Approvals.Actors.Cluster.Node;

namespace Approvals.Actors.Tests.Entities;

/// <summary>A node without a cluster over a real database. Its entities do not expect that another node writes to the same approvals.</summary>
internal sealed class EntityNode : IAsyncDisposable
{
    private readonly IHost host;

    private EntityNode(IHost host) => this.host = host;

    public CountingJournal Journal => (CountingJournal)host.Services.GetRequiredService<IJournal>();

    public ActorSystem System => host.Services.GetRequiredService<ActorSystem>();

    public EntityServices Services => host.Services.GetRequiredService<EntityServices>();

    public static async Task<EntityNode> StartAsync(ClusterDatabase database, string id, TimeLimits? limits = null)
    {
        limits ??= TimeLimits.Standard;
        var builder = Host.CreateApplicationBuilder();
        builder.Logging.ClearProviders();
        // One batch has room for all entities of a test.
        builder.Services.AddStorage(new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = database.ConnectionString, BatchSize = 1_000, TimeLimits = limits });
        builder.Services.Decorate<IJournal>(journal => new CountingJournal(journal));
        // Entities have to stay active, because an entity that was passivated and recovered is not stale any more.
        var options = new ActorOptions(limits) { IdleAfter = TimeSpan.FromHours(1), TerminalIdleAfter = TimeSpan.FromHours(1) };
        builder.Services.AddApprovals(options, new ClusterNode { Id = id, Version = "1.0" }, cluster: null);
        var process = builder.Build();
        await process.StartAsync();
        return new EntityNode(process);
    }

    public async Task<Application.Gateway.CommandResult> AskAsync(Guid id, ApprovalCommand command) =>
        await host.Services.GetRequiredService<ApprovalGateway>().AskAsync(id, command, CancellationToken.None);

    /// <summary>Creates approvals whose entities stay active on this node.</summary>
    public async Task<List<Guid>> CreateAsync(int count)
    {
        var ids = Enumerable.Range(0, count).Select(_ => host.Services.GetRequiredService<ApprovalGateway>().NewId()).ToList();
        foreach (var chunk in ids.Chunk(50))
            (await Task.WhenAll(chunk.Select(id => AskAsync(id, Some.Create())))).ShouldAllBe(result => result.Changed);
        return ids;
    }

    public async ValueTask DisposeAsync()
    {
        await host.StopAsync();
        host.Dispose();
    }
}

/// <summary>Counts the appends that are sent to the journal, and those that it rejects.</summary>
internal sealed class CountingJournal(IJournal inner) : IJournal
{
    private int sent;
    private int rejected;

    public int Sent => Volatile.Read(ref sent);

    public int Rejected => Volatile.Read(ref rejected);

    public Task<LoadResult> LoadAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) => inner.LoadAsync(ids, cancellationToken);

    public Task<LoadResult> LoadSettledAsync(Guid id, CancellationToken cancellationToken) => inner.LoadSettledAsync(id, cancellationToken);

    public async Task<AppendResult> AppendAsync(JournalEntry entry, CancellationToken cancellationToken)
    {
        var appending = inner.AppendAsync(entry, cancellationToken);
        Interlocked.Increment(ref sent);
        var result = await appending;
        if (!result.Accepted)
            Interlocked.Increment(ref rejected);
        return result;
    }

    public Task<KeyedApproval?> FindByKeyAsync(string requester, string idempotencyKey, CancellationToken cancellationToken) =>
        inner.FindByKeyAsync(requester, idempotencyKey, cancellationToken);
}
