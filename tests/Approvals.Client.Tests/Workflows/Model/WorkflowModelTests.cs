using System.Collections.Concurrent;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>
/// Runs random workflows against the real server, while people vote, revoke, freeze, edit files and start newer runs, and the runner is
/// killed. <see cref="RunOracle"/> has the promises. The test has its own server, because its freezes and policies concern every request.
/// </summary>
[Trait("Tier", "CI")]
public sealed class WorkflowModelTests(ServiceProcess service, ITestOutputHelper output) : IClassFixture<ServiceProcess>
{
    private const int Lanes = 8;

    [Fact]
    public async Task Random_histories_keep_the_promises_of_the_runner()
    {
        var seeds = new ConcurrentQueue<int>(Enumerable.Range(Rounds.Seed(), Rounds.Of(200)));
        var events = new ConcurrentDictionary<string, int>(StringComparer.Ordinal);

        await Task.WhenAll(Enumerable.Range(0, Lanes).Select(_ => Task.Run(RunLaneAsync)));

        foreach (var (name, count) in events.OrderBy(one => one.Key, StringComparer.Ordinal))
            output.WriteLine($"{count,8} {name}");
        string[] required = ["job", "approve", "reject", "revoke", "expire", "freeze", "edit", "newer", "fail", "kill", "renewal"];
        required.Except(events.Keys, StringComparer.Ordinal).ShouldBeEmpty("the histories must contain every kind of event");

        async Task RunLaneAsync()
        {
            using var people = await People.CreateAsync(service);
            while (seeds.TryDequeue(out var seed))
            {
                using var history = new RunHistory(seed, people, service.Address);
                try
                {
                    await history.RunAsync();
                }
                catch (Exception fault)
                {
                    seeds.Clear();
                    throw new InvalidOperationException($"APPROVALS_SEED={seed}: {fault.Message}\n{history.Oracle.Log}", fault);
                }

                foreach (var kind in history.Oracle.Kinds)
                    events.AddOrUpdate(kind, 1, (_, count) => count + 1);
            }
        }
    }
}
