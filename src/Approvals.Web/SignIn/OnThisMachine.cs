using System.Net;

namespace Approvals.Web.SignIn;

/// <summary>
/// Whether a request certainly comes from a person on this machine. Behind a local proxy, every request has a local IP address, and another
/// site can use a host name that resolves to this machine. A request with a proxy header or another host name therefore does not qualify.
/// </summary>
internal static class OnThisMachine
{
    private static readonly string[] ProxyHeaders =
    [
        "Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Original-For", "X-Original-Host", "X-Original-Proto",
        "X-Real-IP", "X-Client-IP", "X-Cluster-Client-IP", "True-Client-IP", "CF-Connecting-IP", "Fastly-Client-IP",
        "X-Envoy-External-Address", "Via",
    ];

    public static bool Sent(HttpRequest request) =>
        request.HttpContext.Connection.RemoteIpAddress is { } address && IPAddress.IsLoopback(address)
        && IsLocalName(request.Host.Host)
        && !ProxyHeaders.Any(request.Headers.ContainsKey);

    private static bool IsLocalName(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address));
}
