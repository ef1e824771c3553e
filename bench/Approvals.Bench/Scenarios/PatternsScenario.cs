using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Bench.Measuring;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Bench.Scenarios;

/// <summary>Measures the CPU time of a create with the most patterns that a request can have. It needs no host and no database.</summary>
internal static class PatternsScenario
{
    private const int Count = ConditionValidator.MaxPatterns;
    private const string Statement = "ALTER TABLE orders DROP COLUMN note;\nDELETE FROM orders WHERE id = 7;\n";

    private static readonly Caller Requester = new(Principal.Service("bench"), [], Roles.Requester);
    private static readonly int[] Sizes = [25_000, 250_000];

    private static readonly Shape[] Shapes =
    [
        new("20 ordinary rejection rules", number => $@"(?i)\bdrop\s+(database|schema){number}\b", Migration, Count),
        new("40 ordinary patterns", number => $@"(?i)\bdelete\s+from\b[^;]*\btable{number}\b", Migration, 2 * Count),
        new("40 patterns with many states", number => $"a[ab]{{{20 + number}}}c", Noise, 2 * Count),
        new("40 patterns with many large states", number => $"a[ab]{{{1_900 + number}}}c", Noise, 2 * Count),
        new("40 patterns with nested repetition", number => $"(a[ab]{{0,40}}){{40}}c{number}", Noise, 2 * Count),
        new("40 patterns with repeated loops", number => $"(.*a){{{600 + number}}}c", Noise, 2 * Count),
    ];

    public static Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        var rows = report.Table("cost of one create", "patterns", "bytes", "CPU ms", "MB", "unchecked rules");
        foreach (var shape in Shapes)
        {
            foreach (var size in Sizes)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var draft = DraftOf(shape, size);
                var (time, memory, unknown) = Enumerable.Range(0, options.Quick ? 1 : 3).Select(_ => Measure(draft)).Min();
                double[] figures = [size, time, memory, unknown];
                rows.Add([shape.Name, .. figures.Select(figure => figure.ToString("0", CultureInfo.InvariantCulture))]);
            }
        }

        return Task.FromResult(true);
    }

    private static (double Milliseconds, double Megabytes, int Unchecked) Measure(CreateApprovalRequest draft)
    {
        GC.Collect();
        var time = Environment.CpuUsage.TotalTime;
        var bytes = GC.GetAllocatedBytesForCurrentThread();
        var request = CreateRequestValidator.Validate(draft, Requester.Self, new RequestDefaults()).Request
            ?? throw new InvalidOperationException("The request is invalid.");
        CommandReplay.Play(Guid.Empty, DateTimeOffset.UnixEpoch, new ApprovalCommand.Create(Requester, request, MinimumPolicy.None));
        var megabytes = (GC.GetAllocatedBytesForCurrentThread() - bytes) / 1e6;
        return ((Environment.CpuUsage.TotalTime - time).TotalMilliseconds, megabytes, UncheckedRule.Of(request).Count());
    }

    /// <summary>The first 20 patterns are rejection rules, and the others are in <c>autoApprove</c>.</summary>
    private static CreateApprovalRequest DraftOf(Shape shape, int size)
    {
        var conditions = Enumerable.Range(0, shape.Patterns).Select(number => Matches(shape.Pattern(number))).ToList();
        return new CreateApprovalRequest
        {
            Title = "Migrate",
            Context = new RawJson(new JsonObject { ["sql"] = shape.Text(size) }.ToJsonString()),
            AutoReject = [.. conditions.Take(Count).Select(condition => new AutoRejectSpec(condition, "Not allowed."))],
            AutoApprove = conditions.Count > Count ? new Condition { Any = conditions[Count..] } : null,
        };
    }

    private static Condition Matches(string pattern) =>
        new() { Path = "/sql", Op = "matches", Value = new RawJson(JsonValue.Create(pattern).ToJsonString()) };

    private static string Migration(int size) => string.Concat(Enumerable.Repeat(Statement, size / Statement.Length));

    private static string Noise(int size) => new string(new Random(1).GetItems<char>("ab", size)) + "xc";

    private sealed record Shape(string Name, Func<int, string> Pattern, Func<int, string> Text, int Patterns);
}
