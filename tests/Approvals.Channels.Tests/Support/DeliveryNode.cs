using Approvals.Actors;
using Approvals.Actors.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.Notifications;
using Approvals.Application.Preferences;
using Approvals.Channels.Deliveries;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Approvals.Channels.Tests.Support;

/// <summary>A node without HTTP: storage, actors and deliveries, with the channels of a test.</summary>
internal sealed class DeliveryNode : IAsyncDisposable
{
    private readonly IHost host;

    private DeliveryNode(IHost host) => this.host = host;

    /// <summary>Polls often, and has limits that no test reaches, because a message is sent again when one of them passes.</summary>
    public static DeliveryOptions Patient { get; } =
        new() { PollInterval = TimeSpan.FromMilliseconds(50), SendTimeout = TimeSpan.FromMinutes(5), Lease = TimeSpan.FromMinutes(6) };

    public IServiceProvider Services => host.Services;

    public INotificationStore Notifications => Services.GetRequiredService<INotificationStore>();

    public IPreferenceStore Preferences => Services.GetRequiredService<IPreferenceStore>();

    public static async Task<DeliveryNode> StartAsync(DatabaseOptions database, ChannelsOptions options, IEnumerable<IChannel> channels, TimeProvider? time = null, Action<IServiceCollection>? change = null)
    {
        var builder = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddSingleton(time ?? TimeProvider.System).AddSingleton(TestTimeLimits.High).AddStorage(database)
            .AddApprovals(new ActorOptions(TestTimeLimits.High), new Node { Version = "test" }, cluster: null);
        // Some tests leave deliveries running that never end, so the shutdown must not wait for them longer.
        builder.Services.Configure<HostOptions>(options => options.ShutdownTimeout = TimeSpan.FromSeconds(2));
        foreach (var channel in channels)
            builder.Services.AddSingleton(channel);
        builder.Services.AddDelivery(options);
        change?.Invoke(builder.Services);
        var node = new DeliveryNode(builder.Build());
        await node.Services.GetRequiredService<ISchema>().PrepareAsync(CancellationToken.None);
        await node.host.StartAsync();
        return node;
    }

    public async Task<Guid> CreateAsync(ApprovalRequest request)
    {
        var result = await AskAsync(Guid.CreateVersion7(), Some.Create(request));
        return result.Approval!.Id;
    }

    public async Task<CommandResult> AskAsync(Guid id, ApprovalCommand command)
    {
        var result = await Services.GetRequiredService<IApprovalGateway>().AskAsync(id, command, CancellationToken.None);
        result.Refusal.ShouldBeNull();
        return result;
    }

    public Task<IReadOnlyList<DeliveryRecord>> LogAsync(Guid id) => Services.GetRequiredService<IDeliveryLog>().OfApprovalAsync(id, CancellationToken.None);

    public Task<DeliveryRecord?> RetryAsync(Guid delivery, string? key = null) =>
        Services.GetRequiredService<IDeliveryLog>().RetryAsync(delivery, key, CancellationToken.None);

    /// <summary>Waits until the deliveries of an approval are as expected, and returns them.</summary>
    public async Task<IReadOnlyList<DeliveryRecord>> LogAsync(Guid id, Func<IReadOnlyList<DeliveryRecord>, bool> expected)
    {
        IReadOnlyList<DeliveryRecord> log = [];
        try
        {
            await Eventually.Async(async () => expected(log = await LogAsync(id)));
        }
        catch (TimeoutException late)
        {
            throw new TimeoutException("The deliveries are: " + string.Join("; ", log.Select(Text)), late);
        }

        return log;
    }

    public static string Text(DeliveryRecord delivery) =>
        $"{delivery.Event} {delivery.Channel} {delivery.Recipient} {delivery.Status} {delivery.Attempts} {delivery.LastError}".TrimEnd();

    public async ValueTask DisposeAsync()
    {
        await host.StopAsync();
        await ((IAsyncDisposable)host).DisposeAsync();
    }
}
