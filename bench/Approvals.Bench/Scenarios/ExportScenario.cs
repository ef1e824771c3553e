using System.Diagnostics;
using System.Globalization;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Measures the evidence export, and its verification with the command-line tool.</summary>
internal static class ExportScenario
{
    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartAsync(options, cancellationToken);
        var count = options.Count ?? 100_000;
        Report.Progress($"creating and deciding {count} requests");
        await PolicyHistory.CreateAsync(environment, count, cancellationToken);
        // A new process, so that the peak memory is that of the export.
        await environment.Host.StopAsync(cancellationToken);
        await environment.Host.DisposeAsync();
        await environment.StartHostAsync(cancellationToken);

        var (host, archive, keys) = (environment.Host.Id, Path.Combine(environment.Folder, "evidence.zip"), Path.Combine(environment.Folder, "jwks.json"));
        using var client = new HttpClient { BaseAddress = new Uri($"http://{environment.Host.Address}"), DefaultRequestHeaders = { Authorization = new("Bearer", environment.Users.Auditor.Token) } };
        report.Figure("peak memory before the export", ProcessFigures.PeakResidentMiB(host), "MiB");
        var (cpu, began) = (ProcessFigures.ProcessorSeconds(host), Stopwatch.GetTimestamp());
        await DownloadAsync(client, "/api/audit/export", archive, cancellationToken);
        report.Figure("export duration", Stopwatch.GetElapsedTime(began).TotalSeconds, "s");
        report.Figure("host CPU per exported request", (ProcessFigures.ProcessorSeconds(host) - cpu) * 1000 / count, "ms");
        report.Figure("peak memory after the export", ProcessFigures.PeakResidentMiB(host), "MiB");
        report.Figure("archive size", new FileInfo(archive).Length / 1048576.0, "MiB");
        await DownloadAsync(client, "/.well-known/jwks.json", keys, cancellationToken);
        return (await VerifyAsync(archive, keys, report, cancellationToken)).Contains(count.ToString("N0", CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    private static async Task DownloadAsync(HttpClient client, string path, string file, CancellationToken cancellationToken)
    {
        await using var source = await client.GetStreamAsync(new Uri(path, UriKind.Relative), cancellationToken);
        await using var target = File.Create(file);
        await source.CopyToAsync(target, cancellationToken);
    }

    /// <returns>The tool's summary, which is empty if the verification failed.</returns>
    private static async Task<string> VerifyAsync(string archive, string keys, Report report, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        var tool = BenchEnvironment.Built("Approvals.Cli", "approvals.dll");
        using var process = Process.Start(new ProcessStartInfo("dotnet", [tool, "audit", "verify-export", archive, "--jwks", keys, "-o", "table"]) { RedirectStandardOutput = true, UseShellExecute = false })!;
        var (summary, memory) = (process.StandardOutput.ReadToEndAsync(cancellationToken), 0L);
        while (await Task.WhenAny(summary, Task.Delay(200, cancellationToken)) != summary)
        {
            process.Refresh();
            memory = process.HasExited ? memory : Math.Max(memory, process.PeakWorkingSet64);
        }

        report.Figure("verification duration", Stopwatch.GetElapsedTime(began).TotalSeconds, "s");
        report.Figure("peak memory of the verification", memory / 1048576.0, "MiB");
        return await summary;
    }
}
