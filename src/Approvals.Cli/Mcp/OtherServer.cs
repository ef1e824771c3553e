using System.CommandLine.Parsing;
using Approvals.Client;
using Approvals.Client.Transport;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Approvals.Cli.Mcp;

/// <summary>Connects the MCP server that the proxy stands in front of: a command that it starts, or an address.</summary>
internal static class OtherServer
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);

    /// <param name="target">A command line, or an address that begins with <c>https://</c> or <c>http://</c>.</param>
    /// <param name="token">Sent to an address as a bearer token; null: none.</param>
    /// <param name="error">Gets what the command writes to its standard error, and messages that an address does not take.</param>
    /// <exception cref="UsageException">It is neither.</exception>
    public static Task<ITransport> ConnectAsync(string target, string? token, TextWriter error, CancellationToken cancellationToken) =>
        IsUrl(target) ? ConnectAsync(AddressOf(target), token, error, cancellationToken) : StartAsync(target, error, cancellationToken);

    /// <summary>False if the target is a command line.</summary>
    public static bool IsUrl(string target) => target.StartsWith("https://", StringComparison.OrdinalIgnoreCase) || target.StartsWith("http://", StringComparison.OrdinalIgnoreCase);

    /// <summary>The variables to remove, because the other server must not create or cancel requests in the proxy's name.</summary>
    public static Dictionary<string, string?> WithoutCredentials(Func<string, string?> environment)
    {
        List<string> names = ["APPROVALS_TOKEN", "APPROVALS_TOKEN_FILE", "APPROVALS_OIDC_AUDIENCE"];
        // With this variable, the other server could fetch the same token as the proxy.
        if (!string.IsNullOrEmpty(environment("APPROVALS_OIDC_AUDIENCE")))
            names.Add("ACTIONS_ID_TOKEN_REQUEST_TOKEN");
        return names.ToDictionary(name => name, string? (_) => null, StringComparer.Ordinal);
    }

    private static Task<ITransport> StartAsync(string commandLine, TextWriter error, CancellationToken cancellationToken)
    {
        var words = CommandLineParser.SplitCommandLine(commandLine).ToList();
        if (words.Count == 0)
            throw new UsageException("--proxy requires the command line or URL of an MCP server.");
        var command = new StdioClientTransport(new StdioClientTransportOptions
        {
            Command = words[0],
            Arguments = words[1..],
            EnvironmentVariables = WithoutCredentials(Environment.GetEnvironmentVariable),
            StandardErrorLines = error.WriteLine,
        });
        return command.ConnectAsync(cancellationToken);
    }

    private static async Task<ITransport> ConnectAsync(Uri address, string? token, TextWriter error, CancellationToken cancellationToken)
    {
        // A call may take long, and an approved one goes to this address and to no other.
        var connections = new SocketsHttpHandler
        {
            ConnectTimeout = ConnectTimeout,
            AllowAutoRedirect = false,
            SslOptions = { RemoteCertificateValidationCallback = InvalidCertificateException.Validate },
        };
        var http = new HttpClient(new ConnectionResetHandler(connections)) { Timeout = Timeout.InfiniteTimeSpan };
        var options = new HttpClientTransportOptions
        {
            Endpoint = address,
            TransportMode = HttpTransportMode.StreamableHttp,
            AdditionalHeaders = token is null ? null : new Dictionary<string, string>(StringComparer.Ordinal) { ["Authorization"] = "Bearer " + token },
        };
        var transport = new HttpClientTransport(options, http, ownsHttpClient: true);
        return new RemoteServer(await transport.ConnectAsync(cancellationToken), transport, error);
    }

    private static Uri AddressOf(string target)
    {
        if (!Uri.TryCreate(target, UriKind.Absolute, out var address))
            throw new UsageException($"'{target}' is not a valid URL. Check --proxy.");
        // Other users of the machine see it in the list of processes.
        return address.UserInfo.Length == 0 ? address : throw new UsageException("--proxy must not contain a user name or password. Set APPROVALS_PROXY_TOKEN instead.");
    }
}
