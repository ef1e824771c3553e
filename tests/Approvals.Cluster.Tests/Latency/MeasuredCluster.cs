using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Latency;

/// <summary>Two nodes behind HAProxy, with a webhook receiver and SCIM.</summary>
public sealed class MeasuredCluster : BalancedCluster
{
    internal static Person Directory { get; } = new("directory", "a-token-for-the-directory-of-the-company");

    internal Receiver Receiver { get; private set; } = null!;

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        await Receiver.DisposeAsync();
    }

    protected override async Task<(string Key, string Value)[]> SettingsAsync()
    {
        Receiver = await Receiver.StartAsync();
        return
        [
            ("Channels__Webhook__Url", Receiver.Address.ToString()), ("Channels__Webhook__AllowPrivateNetworks", "true"), ("Channels__Default", "in-app"),
            ("Auth__Scim__Token", Directory.Token),
        ];
    }
}
