using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>A random graph of gates and commands. It finds the gates of a job by the manual's rules, without the runner's code.</summary>
internal sealed class RandomWorkflow
{
    public const string GateType = "approval";
    public const string Group = "production";

    /// <summary>Short enough to wait for, and usually long enough to start a job.</summary>
    private const int ShortValidityMs = 400;

    private readonly Dictionary<string, Job> jobs = new(StringComparer.Ordinal);

    /// <param name="isQuiet">True if nothing goes wrong, so that no approval has a time limit.</param>
    public RandomWorkflow(Random dice, string policy, bool isQuiet)
    {
        var count = dice.Next(2, 8);
        var hasGroup = dice.Next(3) == 0;
        for (var number = 0; number < count; number++)
        {
            string[] after = [.. jobs.Keys.Where((_, index) => dice.Next(10) < (index == number - 1 ? 7 : 2))];
            // A gate that no job depends on is invalid.
            if (number == count - 1)
                after = [.. after.Union(jobs.Values.Where(IsIdleGate).Select(gate => gate.Id), StringComparer.Ordinal)];
            var isGate = number < count - 1 && dice.Next(10) < (number == 0 ? 7 : 3);
            var job = isGate ? Gate(number, after) : new Job($"job{number}", $"job{number}", after) { SafeToRepeat = dice.Next(5) == 0 };
            jobs[job.Id] = job;
        }

        Workflow = new Workflow(Guid.NewGuid().ToString("N"), [.. jobs.Values.OrderBy(_ => dice.Next())]);

        Job Gate(int number, string[] after)
        {
            var config = new JsonObject { ["title"] = "Deploy", ["policy"] = policy };
            if (!isQuiet && dice.Next(6) == 0)
                config["validForMs"] = ShortValidityMs;
            // Gates in one group that gate different jobs replace each other's pending requests.
            if (hasGroup && (!isQuiet || !jobs.Values.Any(IsGate)))
                config["concurrency"] = Group;
            return new Job($"gate{number}", GateType, after, JsonElement.Parse(config.ToJsonString()));
        }
    }

    public Workflow Workflow { get; }

    public IEnumerable<Job> Commands => jobs.Values.Where(job => !IsGate(job));

    public static bool IsGate(Job job) => job.Type == GateType;

    /// <summary>The gates that a job depends on, directly or indirectly.</summary>
    public HashSet<string> GatesBefore(Job job) => [.. DependenciesOf(job).SelectMany(AtOrBefore)];

    /// <summary>An approval covers the jobs after it, up to the next approval. Consecutive approvals cover the same jobs.</summary>
    public HashSet<string> GatesCovering(Job job) =>
        [.. DependenciesOf(job).SelectMany(earlier => IsGate(earlier) ? ConsecutiveTo(earlier) : GatesCovering(earlier))];

    private bool IsIdleGate(Job job) =>
        IsGate(job) && !jobs.Values.Any(later => later.Dependencies.Contains(job.Id, StringComparer.Ordinal));

    private IEnumerable<string> AtOrBefore(Job job) => IsGate(job) ? GatesBefore(job).Append(job.Id) : GatesBefore(job);

    private IEnumerable<string> ConsecutiveTo(Job gate) => DependenciesOf(gate).Where(IsGate).SelectMany(ConsecutiveTo).Append(gate.Id);

    private IEnumerable<Job> DependenciesOf(Job job) => job.Dependencies.Select(id => jobs[id]);
}
