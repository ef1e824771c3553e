using System.Globalization;
using Approvals.Application.Facts;
using Approvals.Application.Facts.Artifacts;
using Approvals.Bench.Measuring;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Bench.Scenarios;

/// <summary>Measures how the cost of masking, reading and excerpting a context grows from 22 KB to 220 KB. It needs no host and no database.</summary>
internal static class ArtifactsScenario
{
    private const int SmallSize = 22_000;
    private const int Factor = 10;
    private const double MaxRatio = 12;

    private static readonly DisplayCost MessageCost = new(_ => 1, 40, 40, 0);

    public static Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        var rows = report.Table("cost of one context", "shape", "CPU ms, 22 KB", "CPU ms, 220 KB", "CPU ratio", "MB, 22 KB", "MB, 220 KB", "memory ratio");
        var shapes = ArtifactShapes.All.Select(shape => (shape.Name, Small: RequestOf(shape.Context, SmallSize), Large: RequestOf(shape.Context, SmallSize * Factor))).ToList();
        // The runtime optimizes a method only after many calls.
        foreach (var shape in shapes)
            Measure(shape.Small, options.Quick ? 1 : 60, cancellationToken);

        var (worstTime, worstMemory, slowest) = (0.0, 0.0, 0.0);
        foreach (var (name, smallRequest, largeRequest) in shapes)
        {
            var pairs = Enumerable.Range(0, options.Quick ? 1 : 21)
                .Select(_ => (Small: Measure(smallRequest, Factor, cancellationToken), Large: Measure(largeRequest, 1, cancellationToken))).ToList();
            var (small, large) = (pairs.Select(pair => pair.Small).Min(), pairs.Select(pair => pair.Large).Min());
            var (time, memory) = (large.Milliseconds / small.Milliseconds, large.Megabytes / small.Megabytes);
            double[] figures = [small.Milliseconds, large.Milliseconds, time, small.Megabytes, large.Megabytes, memory];
            rows.Add([name, .. figures.Select(figure => figure.ToString("0.0#", CultureInfo.InvariantCulture))]);
            (worstTime, worstMemory, slowest) = (Math.Max(worstTime, time), Math.Max(worstMemory, memory), Math.Max(slowest, large.Milliseconds));
        }

        report.Figure("highest CPU ratio", worstTime);
        report.Figure("highest memory ratio", worstMemory);
        report.Figure("slowest context", slowest, "ms");
        report.Figure("both ratios at most 12", Math.Max(worstTime, worstMemory) <= MaxRatio ? "yes" : "no");
        return Task.FromResult(true);
    }

    /// <returns>The CPU time and the allocated memory of one run.</returns>
    private static (double Milliseconds, double Megabytes) Measure(ApprovalRequest request, int runs, CancellationToken cancellationToken)
    {
        GC.Collect();
        var (time, bytes) = (Environment.CpuUsage.TotalTime, GC.GetAllocatedBytesForCurrentThread());
        for (var run = 0; run < runs; run++)
        {
            var artifacts = RequestFacts.Of(request, cancellationToken).AllArtifacts.Select(fact => fact.Artifact);
            foreach (var excerpt in ArtifactExcerpts.Fit(artifacts, 3_000, MessageCost))
                ArtifactText.Of(excerpt);
        }

        return ((Environment.CpuUsage.TotalTime - time).TotalMilliseconds / runs, (GC.GetAllocatedBytesForCurrentThread() - bytes) / 1e6 / runs);
    }

    private static ApprovalRequest RequestOf(Func<int, string> context, int size)
    {
        var part = context(2).Length - context(1).Length;
        return new ApprovalRequest
        {
            Title = "Deploy",
            Context = new RawJson(context(1 + (size - context(1).Length) / part)),
            ContextHash = "",
            Requester = Principal.Service("bench"),
            Stages = [new Stage(null, [new Rule([], 1)])],
            Highlights = [new Highlight { Kind = HighlightKind.Diff, Before = "/before", After = "/after" }],
        };
    }
}
