using System.Net;

namespace Approvals.Host.Configuration;

/// <summary>The section <c>Proxies</c>.</summary>
public sealed class ProxyOptions
{
    /// <summary>
    /// Addresses (<c>10.0.0.7</c>) and networks (<c>10.0.0.0/8</c>) of the proxies before this service; none by default. Only their headers are
    /// trusted about who called, and over which scheme.
    /// </summary>
    public IReadOnlyList<IPNetwork> Known { get; init; } = [];

    public static ProxyOptions Read(SectionReader section)
    {
        var known = new List<IPNetwork>();
        foreach (var text in section.List(nameof(Known)))
        {
            if (IPNetwork.TryParse(text, out var network))
                known.Add(network);
            else if (IPAddress.TryParse(text, out var address))
                known.Add(new IPNetwork(address, address.GetAddressBytes().Length * 8));
            else
                section.AddInvalidValue(nameof(Known), text, "an IP address such as 10.0.0.7 or a CIDR range such as 10.0.0.0/8");
        }

        return new() { Known = known };
    }
}
