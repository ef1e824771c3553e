using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Operations;

/// <summary>Runs <c>./cluster</c> with its own PostgreSQL and HAProxy.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class ClusterScriptTests(ITestOutputHelper output) : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-cluster-").FullName;
    private readonly int port = FindPorts();

    public void Dispose()
    {
        Cluster("down");
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task Scaling_out_and_in_under_load_fails_no_request()
    {
        Shell.Run("chmod", "711", directory);
        await File.WriteAllTextAsync(Path.Combine(directory, "signing-key"), Tokens.SigningKey);
        Cluster("up 1");
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        var (ci, ann, statuses) = (Person.Of("ci", "requester"), Person.Of("ann", "approver"), new ConcurrentQueue<int>());
        var scaling = Task.Run(() => (Out: Cluster("scale 3"), In: Cluster("scale 1")));
        await Task.WhenAll(Enumerable.Range(0, 2).Select(async _ =>
        {
            while (!scaling.IsCompleted)
            {
                var created = await ci.PostAsync(client, "/api/approvals", new { title = "Deploy" });
                statuses.Enqueue(created.Status);
                if (created.Status == 201)
                    statuses.Enqueue((await ann.PostAsync(client, $"/api/approvals/{created.Body!.Value.GetProperty("id")}/approve")).Status);
            }
        }));

        var status = await scaling;
        output.WriteLine($"{statuses.Count} requests");
        status.Out.ShouldMatch(@"node 2 +\S+ +ready\nnode 3 +\S+ +ready");
        status.In.ShouldMatch(@"node 1 +\S+ +ready\ndatabase");
        statuses.Distinct().Order().ShouldBe([200, 201]);
    }

    /// <summary>The script needs several ports at fixed distances. They are below the range from which the system assigns ports.</summary>
    private static int FindPorts() => Enumerable.Range(0, 20).Select(i => 9_000 + (i * 200)).First(first => ((int[])[0, 1, 2, 3, 4, 101]).All(offset =>
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, first + offset);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }));

    private string Cluster(string arguments)
    {
        var root = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(root.FullName, "cluster")))
            root = root.Parent!;
        return Shell.Run(
        [
            "env", $"PORT={port}", $"APPROVALS_CLUSTER_DIR={directory}", $"APPROVALS_HOST={TestedPrograms.Server}", "RateLimits__PermitsPerMinute=0",
            Path.Combine(root.FullName, "cluster"), .. arguments.Split(' '),
        ]);
    }
}
