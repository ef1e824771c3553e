namespace Approvals.Client.Transport;

/// <summary>The settings of the connections of a client that was not given an <see cref="HttpClient"/> of the caller.</summary>
internal static class Connections
{
    /// <summary>Further requests wait for a free connection. One more connection than this carries the event stream.</summary>
    private const int Most = 16;

    public static HttpClient NewClient(Uri address) => new(NewHandler()) { BaseAddress = RootOf(address) };

    /// <summary>
    /// Connections are renewed regularly, because otherwise a change of the service's DNS entry would never be seen. Redirects are not followed, because the
    /// handler drops the token then, and the service would call a valid one absent.
    /// </summary>
    public static SocketsHttpHandler NewHandler() => new()
    {
        AllowAutoRedirect = false,
        ConnectTimeout = TimeSpan.FromSeconds(10),
        MaxConnectionsPerServer = Most,
        PooledConnectionLifetime = TimeSpan.FromMinutes(2),
        SslOptions = { RemoteCertificateValidationCallback = InvalidCertificateException.Validate },
    };

    /// <summary>A base address must end with a slash, because otherwise its last segment is replaced by the path of the call.</summary>
    /// <exception cref="ArgumentException">The address is not an absolute http or https address.</exception>
    public static Uri RootOf(Uri address)
    {
        ArgumentNullException.ThrowIfNull(address);
        if (!address.IsAbsoluteUri || address.Scheme is not ("http" or "https"))
            throw new ArgumentException($"'{address}' is not a valid http or https URL.", nameof(address));
        return address.AbsolutePath.EndsWith('/') ? address : new Uri(address.GetLeftPart(UriPartial.Path) + "/");
    }
}
