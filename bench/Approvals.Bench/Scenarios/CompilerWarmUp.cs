using System.Diagnostics;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Applies load until .NET has optimized the code of each server, so that compiling does not distort the results.</summary>
/// <param name="quietShare">The compiler is quiet once it is busy for less than this share of a step.</param>
/// <param name="longestFactor">The warm-up gives up after this multiple of its usual time.</param>
internal sealed class CompilerWarmUp(TimeSpan step, double quietShare, int longestFactor)
{
    public const string CompilerSeconds = "dotnet_jit_compilation_time";

    public static CompilerWarmUp Default { get; } = new(TimeSpan.FromSeconds(4), quietShare: 0.03, longestFactor: 5);

    /// <summary>
    /// Stricter, because the remaining compilation would use a large part of a CPU quota. It is also longer, because nodes that share the
    /// load need more time until their code is hot.
    /// </summary>
    public static CompilerWarmUp BeforeNodeQuota { get; } = new(TimeSpan.FromSeconds(10), quietShare: 0.02, longestFactor: 15);

    /// <param name="load">Applies load for the given time.</param>
    public async Task RunAsync(
        string name, IReadOnlyList<HostProcess> nodes, TimeSpan usual, Func<TimeSpan, Task<Phase>> load,
        CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        do
        {
            var before = await ReadAsync(nodes, cancellationToken);
            var phase = await load(usual < step ? usual : step);
            var after = await ReadAsync(nodes, cancellationToken);
            var compilerShare = after.Zip(before, (now, then) => now - then).Max() / phase.Seconds;
            Report.Progress($"{name}: warming up, compiler busy {compilerShare:P1}");
            if (compilerShare < quietShare)
                return;
        }
        while (clock.Elapsed < usual * longestFactor);

        Report.Progress($"Warning: the compiler of {name} is still busy, which lowers the throughput. Increase --warmup.");
    }

    private static Task<double[]> ReadAsync(IReadOnlyList<HostProcess> nodes, CancellationToken cancellationToken) =>
        Task.WhenAll(nodes.Select(async node => (await HostMetrics.ReadAsync(node, cancellationToken)).Sum(CompilerSeconds)));
}
