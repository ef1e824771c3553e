using System.Diagnostics;
using Approvals.Cluster.Tests.History;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Runs clients during one fault, waits until the service has recovered, and checks that nothing was lost.</summary>
/// <param name="name">The name of the fault, which is also the company of the users, because other fault runs use the same database.</param>
internal sealed class FaultRun(string historyFile, Func<Endpoint> chooseEndpoint, Action<string> writeLine, string name) : IDisposable
{
    private const int Clients = 6;
    private const int WarmUpWrites = 60;
    private const int RecoveryWrites = 20;

    /// <summary>The number of requests without an answer that proves that the fault has begun.</summary>
    private const int MinFailures = 6;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Recorder recorder = new(historyFile);
    private readonly string company = name.Replace('_', '-').ToLowerInvariant() + ".example";

    /// <param name="causeFault">Causes the fault, and returns when it has begun.</param>
    /// <param name="endFault">Ends the fault, and returns when its cause is removed.</param>
    /// <param name="read">Reads the content of the database after the run.</param>
    /// <returns>One sentence for each breach.</returns>
    public async Task<IReadOnlyList<string>> RunAsync(Func<Task> causeFault, Func<Task> endFault, Func<Task<Content>> read)
    {
        var clients = new LoadClients(recorder, chooseEndpoint, Clients, seed: 11, company: company);
        await Eventually.Async(() => recorder.Written >= WarmUpWrites, Patience, "the clients do not get to work");
        var from = recorder.Now;
        var unknown = recorder.Count(End.Unknown);
        await causeFault();
        await Eventually.Async(() => recorder.Count(End.Unknown) >= unknown + MinFailures, Patience, "nobody notices the trouble");
        await endFault();
        recorder.Note(new Fault("trouble", from, recorder.Now, Halts: true));
        var faultEnded = Stopwatch.GetTimestamp();
        var written = recorder.Written;
        await Eventually.Async(() => recorder.Written >= written + RecoveryWrites, Patience, "the service does not recover");
        var recovery = Stopwatch.GetElapsedTime(faultEnded);
        await clients.StopAsync();
        recorder.Dispose();
        var history = RecordedHistory.Read(historyFile);
        writeLine($"{history.Operations.Count} operations, {recorder.Count(End.Unknown)} without an answer, {RecoveryWrites} writes were taken {recovery.TotalSeconds:0.0} s after the end of the trouble");
        return Checker.Check(history, (await read()).Of(company));
    }

    public void Dispose() => recorder.Dispose();
}
