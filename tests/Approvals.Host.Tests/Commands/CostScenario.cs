using System.Net.Http.Headers;
using System.Threading.Channels;
using Akka.Actor;
using Approvals.Actors.Changes;
using Approvals.Actors.Timers;
using Approvals.Application.Access;
using Approvals.Application.Audit;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Maintenance;
using Approvals.Application.PersonalData;
using Approvals.Application.TwoPerson;
using Approvals.Channels.Deliveries;
using Approvals.Domain.Notifications;
using Approvals.Host.Health;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Approvals.Host.Tests.Commands;

/// <summary>
/// Runs one create, two votes and a wait on PostgreSQL, including their notifications. Periodic work is stopped, because its share
/// would depend on the speed of the machine. Nothing is batched, so the costs are higher than under load.
/// </summary>
internal sealed class CostScenario : IAsyncDisposable
{
    private const int WarmUpRuns = 10;

    private const string Create = """
        {"title":"Approve production deployment","description":"Review build artifacts",
         "context":{"environment":"production","build":4711,"costUsd":12.5},"workflowId":"production-deployment",
         "approvers":["user:ann","user:bob"],"requireMinApprovers":2,"timeoutMs":3600000,"timeoutAction":"reject"}
        """;

    private static readonly MediaTypeHeaderValue Json = new("application/json");

    private static readonly User Requester = User.Of("rita", ["requester"]), Ann = User.Approver("ann"), Bob = User.Approver("bob");

    private static readonly (string Key, string Value)[] Settings =
    [
        ("RateLimits:PermitsPerMinute", "1000000"),
        ("Channels:Delivery:PollInterval", "10m"),
        ("Cluster:HeartbeatInterval", "10m"),
        ("Cluster:NodeTimeout", "20m"),
    ];

    /// <summary>These services work on a schedule, whether or not requests arrive.</summary>
    private static readonly string[] PeriodicServices =
    [
        nameof(DueScanner), nameof(OverdueScanner), nameof(MovingShardScanner), nameof(Reconciliation), nameof(ServiceGauges),
        nameof(HealthMonitor), nameof(ReleaseScanner), nameof(RebuildJob), nameof(AuditRootKeeper), nameof(ProposalWorker),
        nameof(ProposalCleanup), nameof(HeldErasureWorker), nameof(ApprovalRetention), "AvailabilityWatcher",
        "AnnouncementScheduler", nameof(RetentionSweeper),
    ];

    private readonly Channel<bool> notified = Channel.CreateUnbounded<bool>();
    private readonly Service service;
    private IInternalActorRef? shardWatch;

    public CostScenario(string connectionString) =>
        service = new Service("postgres", connectionString, Settings) { ChangeServices = ChangeServices };

    public async Task WarmUpAsync()
    {
        await DecideOneAsync();
        // A rebuild can add or drop indexes.
        foreach (var rebuild in service.Services.GetServices<IRebuild>())
            await Eventually.Async(async () => await rebuild.PendingAsync(default) is null, because: "a rebuild has not finished");
        await StopPeriodicServicesAsync();
        await SuspendShardWatchAsync();
        for (var run = 0; run < WarmUpRuns; run++)
            await DecideOneAsync();
    }

    /// <summary>Each command waits for the notifications of the previous one, so that every run does the same work.</summary>
    public async Task DecideOneAsync()
    {
        var approval = await SendAsync(Requester, "/api/approvals", Create, 201);
        await notified.Reader.ReadAsync().AsTask().WaitAsync(Eventually.DefaultDeadline);
        var waiting = SendAsync(Requester, $"{approval}/decision?wait=60", body: null, 200);
        foreach (var approver in new[] { Ann, Bob })
        {
            await SendAsync(approver, $"{approval}/approve", "{}", 200);
            await notified.Reader.ReadAsync().AsTask().WaitAsync(Eventually.DefaultDeadline);
        }

        await waiting;
    }

    public async ValueTask DisposeAsync()
    {
        shardWatch?.Resume();
        await service.DisposeAsync();
    }

    private void ChangeServices(IServiceCollection services)
    {
        services.Decorate<IOutbox>(outbox => new ObservedOutbox(outbox, notified.Writer));
        // The stopped reconciliation does not confirm cached permissions, so they would expire on a running clock.
        services.RemoveAll<AccessCache>();
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<AccessCache>(provider, new StoppedTime()));
    }

    private async Task StopPeriodicServicesAsync()
    {
        var hosted = service.Services.GetServices<IHostedService>().ToList();
        foreach (var name in PeriodicServices)
            await hosted.Single(candidate => candidate.GetType().Name == name).StopAsync(CancellationToken.None);
    }

    /// <summary>This actor starts the shards, and then asks each of them for statistics every second.</summary>
    private async Task SuspendShardWatchAsync()
    {
        var shards = service.Services.GetRequiredService<IShards>();
        await Eventually.Async(() => shards.Hosted.Count == Shard.Count, because: "not all shards have started");
        var selection = service.Services.GetRequiredService<ActorSystem>().ActorSelection("/user/shard-watch");
        shardWatch = (IInternalActorRef)await selection.ResolveOne(Eventually.DefaultDeadline, CancellationToken.None);
        shardWatch.Suspend();
    }

    /// <returns>The Location header.</returns>
    private async Task<Uri?> SendAsync(User user, string path, string? body, int expectedStatus)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path);
        request.Content = body is null ? null : new StringContent(body, Json);
        request.Headers.TryAddWithoutValidation("Authorization", "Bearer " + user.Token);
        using var response = await service.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        await response.Content.CopyToAsync(Stream.Null);
        ((int)response.StatusCode).ShouldBe(expectedStatus);
        return response.Headers.Location;
    }

    private sealed class StoppedTime : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }

    private sealed class ObservedOutbox(IOutbox outbox, ChannelWriter<bool> written) : IOutbox
    {
        public Task<IReadOnlyList<OutboxMessage>> ReadAsync(
            WorkQuery which, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken) =>
            outbox.ReadAsync(which, peopleOf, cancellationToken);

        public async Task<IReadOnlySet<Guid>> WriteAsync(IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken)
        {
            var approvals = await outbox.WriteAsync(plans, cancellationToken);
            written.TryWrite(true);
            return approvals;
        }
    }
}
