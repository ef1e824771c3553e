using System.Text.Json;

namespace Approvals.Cluster.Tests.History;

/// <summary>The history of a run, as <see cref="Recorder"/> has written it.</summary>
/// <param name="Operations">In the order of their invocation. Operations that never ended have the end <see cref="End.Unknown"/>.</param>
internal sealed record RecordedHistory(IReadOnlyList<Operation> Operations, IReadOnlyList<Actor> Actors, IReadOnlyList<Fault> Faults, IReadOnlyList<SettledPeriod> SettledPeriods)
{
    public IReadOnlyList<ShardStay> ShardStays { get; init; } = [];

    public static RecordedHistory Read(string path)
    {
        var operations = new Dictionary<long, Operation>();
        var actors = new List<Actor>();
        var faults = new List<Fault>();
        var settledPeriods = new List<SettledPeriod>();
        var stays = new List<ShardStay>();
        foreach (var line in File.ReadLines(path))
        {
            using var document = JsonDocument.Parse(line);
            var entry = document.RootElement.EnumerateObject().First();
            switch (entry.Name)
            {
                case "invoke" or "end":
                    var operation = entry.Value.Deserialize<Operation>(Recorder.Json)!;
                    operations[operation.Number] = operation;
                    break;
                case "actor":
                    actors.Add(entry.Value.Deserialize<Actor>(Recorder.Json)!);
                    break;
                case "calm":
                    settledPeriods.Add(entry.Value.Deserialize<SettledPeriod>(Recorder.Json)!);
                    break;
                case "stay":
                    stays.Add(entry.Value.Deserialize<ShardStay>(Recorder.Json)!);
                    break;
                default:
                    faults.Add(entry.Value.Deserialize<Fault>(Recorder.Json)!);
                    break;
            }
        }

        return new RecordedHistory([.. operations.Values.OrderBy(operation => operation.Invoked)], actors, faults, settledPeriods) { ShardStays = stays };
    }
}
