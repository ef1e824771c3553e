using System.Diagnostics;
using System.Net;
using System.Reflection;
using System.Text;
using Approvals.Testing;

namespace Approvals.Ui.Tests.Support;

/// <summary>A host process on loopback, at which every user can sign in with a name only.</summary>
internal sealed class Node : IAsyncDisposable
{
    /// <summary>As the value of a setting, this stands for the node's own URL.</summary>
    public const string OwnUrl = "{url}";

    /// <summary>The assembly in the archive that <c>./test</c> has packaged, or else the assembly of the normal build.</summary>
    private static readonly string Assembly = Environment.GetEnvironmentVariable("APPROVALS_HOST")
        ?? typeof(Node).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == "HostAssembly").Value!;

    private static readonly (string, string)[] Defaults =
    [
        ("ASPNETCORE_ENVIRONMENT", "Development"),
        ("Auth__Jwt__SigningKey", Tokens.SigningKey),
        ("Cluster__DrainDelay", "0"),
        ("RateLimits__PermitsPerMinute", "0"),
    ];

    private readonly Process process;
    private readonly StringBuilder output = new();

    private Node(string[] program, string directory, (string Key, string Value)[] settings)
    {
        Port = Ports.Free();
        var start = new ProcessStartInfo(program[0], [.. program[1..], "--urls", Url])
        {
            WorkingDirectory = directory,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (key, value) in settings)
            start.Environment[key] = value == OwnUrl ? Url : value;
        process = Process.Start(start)!;
        process.OutputDataReceived += (_, line) => Keep(line.Data);
        process.ErrorDataReceived += (_, line) => Keep(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    public int Port { get; }

    public string Url => $"http://127.0.0.1:{Port}";

    public string Output
    {
        get
        {
            lock (output)
                return output.ToString();
        }
    }

    /// <param name="settings">Names and values of environment variables.</param>
    public static Task<Node> StartAsync(string directory, params (string Key, string Value)[] settings) =>
        ReadyAsync(new Node(["dotnet", Assembly], directory, [.. Defaults, .. settings]));

    /// <summary>Starts an installed server with only these settings.</summary>
    public static Task<Node> StartProgramAsync(string program, string directory, params (string Key, string Value)[] settings) =>
        ReadyAsync(new Node([program], directory, settings));

    /// <summary>Kills the process (kill -9) and waits for its end.</summary>
    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }

    private static async Task<Node> ReadyAsync(Node node)
    {
        using var client = new HttpClient();
        await Eventually.Async(
            async () => node.process.HasExited
                ? throw new InvalidOperationException($"The host ended:\n{node.Output}")
                : await IsReadyAsync(client, node.Url),
            TimeSpan.FromSeconds(90),
            "the host did not become ready");
        return node;
    }

    private static async Task<bool> IsReadyAsync(HttpClient client, string url)
    {
        try
        {
            using var answer = await client.GetAsync(new Uri(url + "/health/ready"));
            return answer.StatusCode == HttpStatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private void Keep(string? line)
    {
        lock (output)
            output.AppendLine(line);
    }
}
