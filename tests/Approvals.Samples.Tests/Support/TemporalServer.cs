using System.Diagnostics;
using System.Net;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Support;

/// <summary>A real Temporal server in a network namespace that has only loopback. Two ports of the host lead to it.</summary>
internal sealed class TemporalServer : IAsyncDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("approvals-temporal-").FullName;
    private readonly int grpcPort = Ports.Free();
    private readonly int httpPort = Ports.Free();
    private readonly Process server;

    public TemporalServer()
    {
        ProcessReaper.EnsureStarted();
        var script = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Support/isolated-temporal.sh");
        string[] arguments = [script, CondaPrograms.PathOf("temporal"), $"{grpcPort}", $"{httpPort}"];
        var start = new ProcessStartInfo("sh", arguments) { WorkingDirectory = folder, UseShellExecute = false };
        start.Environment["HOME"] = folder;
        server = Process.Start(start)!;
    }

    /// <summary>The gRPC address, for workers.</summary>
    public string Address => $"127.0.0.1:{grpcPort}";

    /// <summary>The root of the HTTP API.</summary>
    public string Url => $"http://127.0.0.1:{httpPort}";

    public HttpClient Http { get; } = new(new SocketsHttpHandler { UseProxy = false });

    public string NamespaceUrl => Url + "/api/v1/namespaces/default";

    public Task ReadyAsync() => Eventually.Async(IsReadyAsync, because: "Temporal did not start");

    public async ValueTask DisposeAsync()
    {
        server.Kill(entireProcessTree: true);
        await server.WaitForExitAsync();
        server.Dispose();
        Http.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private async Task<bool> IsReadyAsync()
    {
        if (server.HasExited)
            throw new InvalidOperationException("Temporal exited: " + await File.ReadAllTextAsync(Path.Combine(folder, "output")));
        try
        {
            using var response = await Http.GetAsync(NamespaceUrl);
            return response.StatusCode == HttpStatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
