using Approvals.Application.Access;
using Approvals.Application.Scim;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>A node on SQLite with local accounts and SCIM, and with email and Slack channels that record their messages.</summary>
internal sealed class MemberNode : IAsyncDisposable
{
    public static ChannelsOptions Defaults { get; } = new() { Delivery = DeliveryNode.Patient, Digest = new DigestOptions { After = 0 } };

    public FakeChannel Email { get; } = new("email");

    public FakeChannel Slack { get; } = new("slack")
    {
        CorrectsMessages = true,
        Answer = (_, _) => Task.FromResult<SendResult>(new SendResult.Delivered("card")),
    };

    public DatabaseOptions Database { get; private set; } = null!;

    public DeliveryNode Node { get; private set; } = null!;

    public MemberWrites Writes => new(Node.Services);

    public static async Task<MemberNode> StartAsync(ChannelsOptions options)
    {
        var site = new MemberNode { Database = await Databases.NewAsync(DatabaseOptions.Sqlite) };
        site.Node = await DeliveryNode.StartAsync(
            site.Database, options, [site.Email, site.Slack],
            change: services => services.AddSingleton(new AccessOptions { LocalAccounts = true }).AddSingleton(new DirectoryOptions(true)));
        return site;
    }

    public async ValueTask DisposeAsync()
    {
        await Node.DisposeAsync();
        Databases.Remove(Database);
    }
}
