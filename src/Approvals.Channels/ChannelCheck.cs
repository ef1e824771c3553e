using Approvals.Application.Health;

namespace Approvals.Channels;

/// <summary>A check that <c>doctor</c> runs for a channel.</summary>
/// <param name="Code">The stable identifier in the JSON output.</param>
/// <param name="Part">The name in the table output.</param>
/// <param name="Remedy">The advice if the check throws an exception or times out.</param>
/// <param name="Run">Returns one result for each line of output.</param>
public sealed record ChannelCheck(string Code, string Part, string Remedy, Func<CancellationToken, Task<IReadOnlyList<CheckResult>>> Run)
{
    /// <summary>Sends a HEAD request, which no receiver treats as a message. Any response means that the endpoint is reachable.</summary>
    /// <param name="connect">Opens the connection. Null allows every IP address.</param>
    public static async Task<IReadOnlyList<CheckResult>> ReachAsync(
        Uri url, Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Stream>>? connect, CancellationToken cancellationToken)
    {
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false, ConnectCallback = connect };
        using var client = new HttpClient(handler);
        using var request = new HttpRequestMessage(HttpMethod.Head, url);
        using var response = await client.SendAsync(request, cancellationToken);
        // The rest of the URL can be a secret.
        return [CheckResult.Ok($"{url.Host} is reachable")];
    }
}
