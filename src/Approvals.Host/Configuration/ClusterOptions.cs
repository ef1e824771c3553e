using Approvals.Actors.Cluster;
using Approvals.Application;

namespace Approvals.Host.Configuration;

/// <summary>The section <c>Cluster</c>.</summary>
public sealed class ClusterOptions
{
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A node without a heartbeat for this long counts as gone, and other nodes take over its background work.</summary>
    public TimeSpan NodeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a leaving node continues to serve, so that load balancers can notice that it is not ready.</summary>
    public TimeSpan DrainDelay { get; init; }

    /// <summary>The address by which others reach this node; null: the first address on which it listens.</summary>
    public Uri? AdvertisedAddress { get; init; }

    /// <summary>How the actor systems of the nodes reach each other.</summary>
    public RemotingSettings Remoting { get; init; } = new();

    /// <param name="alone">
    /// True in Development and on SQLite. There no load balancer needs time to notice a leaving node, so the drain delay is 0 by default instead of 5
    /// s.
    /// </param>
    public static ClusterOptions Read(SectionReader section, bool alone, TimeLimits? timeLimits = null)
    {
        var defaults = new ClusterOptions();
        var options = new ClusterOptions
        {
            HeartbeatInterval = section.PositiveDuration(nameof(HeartbeatInterval)) ?? defaults.HeartbeatInterval,
            NodeTimeout = section.PositiveDuration(nameof(NodeTimeout)) ?? (timeLimits ?? TimeLimits.Standard).Scale(defaults.NodeTimeout),
            DrainDelay = section.Duration(nameof(DrainDelay)) ?? (alone ? TimeSpan.Zero : TimeSpan.FromSeconds(5)),
            AdvertisedAddress = section.Url(nameof(AdvertisedAddress)),
            Remoting = ReadRemoting(section.Section(nameof(Remoting))),
        };
        if (options.NodeTimeout <= options.HeartbeatInterval)
            section.AddError(nameof(NodeTimeout), "must be longer than HeartbeatInterval");
        return options;
    }

    private static RemotingSettings ReadRemoting(SectionReader section)
    {
        var defaults = new RemotingSettings();
        var remoting = new RemotingSettings
        {
            Host = section.Text(nameof(RemotingSettings.Host)) ?? defaults.Host,
            Port = section.Integer(nameof(RemotingSettings.Port), 0, 65535) ?? defaults.Port,
            PublicHost = section.Text(nameof(RemotingSettings.PublicHost)),
            PublicPort = section.Integer(nameof(RemotingSettings.PublicPort), 1, 65535),
            Certificate = section.Text(nameof(RemotingSettings.Certificate)),
            CertificateKey = section.Text(nameof(RemotingSettings.CertificateKey)),
            CertificatePassword = section.Secret(nameof(RemotingSettings.CertificatePassword)),
            Authority = section.Text(nameof(RemotingSettings.Authority)),
            TrustedThumbprints = section.List(nameof(RemotingSettings.TrustedThumbprints)),
            AllowPlaintext = section.Flag(nameof(RemotingSettings.AllowPlaintext)) ?? defaults.AllowPlaintext,
        };
        foreach (var (key, message) in remoting.FindErrors())
            section.AddError(key, message);
        return remoting;
    }
}
