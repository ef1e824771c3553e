using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>
/// Records what the server, the people and the commands have done, and checks each command against the runner's promises. Time is the
/// position in the log. The runner cannot know what happens after its last check, so a command is judged by the time when it became due.
/// </summary>
internal sealed class RunOracle(RandomWorkflow graph)
{
    private readonly Lock sync = new();
    private readonly List<(string Kind, string Text)> log = [];
    private readonly List<string> violations = [];
    private readonly Dictionary<Guid, Request> requests = [];
    private readonly List<(string Job, int At)> edits = [];
    private readonly List<Execution> executions = [];
    private HashSet<string> finishedEarlier = [];
    private int processStart;

    public string Log => Locked(() => string.Join('\n', log.Select((entry, at) => $"{at,4} {entry.Kind} {entry.Text}")));

    public List<string> Kinds => Locked(() => log.ConvertAll(entry => entry.Kind));

    public List<string> Violations => Locked(() => violations.ToList());

    public List<Guid> Requests => Locked(() => requests.Keys.ToList());

    /// <returns>The time of the entry.</returns>
    public int Note(string kind, string text = "")
    {
        lock (sync)
        {
            log.Add((kind, text));
            return log.Count - 1;
        }
    }

    /// <param name="finished">The jobs whose success is in the journal.</param>
    public void BeginProcess(HashSet<string> finished)
    {
        lock (sync)
            (processStart, finishedEarlier) = (Note("process", string.Join(' ', finished)), finished);
    }

    public void Created(Guid id, string gate)
    {
        lock (sync)
        {
            if (requests.ContainsKey(id))
                return;
            var kind = requests.Values.Any(request => request.Gate == gate) ? "renewal" : "request";
            requests[id] = new Request(gate, Note(kind, $"{gate} {id}"));
        }
    }

    /// <summary>Call this before the vote is sent.</summary>
    public void Approving(Guid id)
    {
        lock (sync)
            requests[id].ApprovedAt ??= Note("approve", $"{id}");
    }

    /// <summary>The server has allowed a start that was sent at this time.</summary>
    public void Started(Guid id, int sentAt)
    {
        lock (sync)
            requests[id].StartSentAt = Math.Max(requests[id].StartSentAt, sentAt);
    }

    public void Edit(string job, Action write)
    {
        lock (sync)
        {
            write();
            edits.Add((job, Note("edit", job)));
        }
    }

    public void Begin(Job job, List<Guid> under)
    {
        lock (sync)
        {
            var at = Note("job", $"{job.Id} {string.Join(' ', under)}");
            violations.AddRange(FindViolations(job, under).Select(promise => $"At {at}, {job.Id} {promise}."));
            executions.Add(new Execution(job.Id, under, at));
        }
    }

    public void End(Job job, bool hasSucceeded)
    {
        lock (sync)
            executions.FindLast(one => one.Job == job.Id)!.End = (Note(hasSucceeded ? "done" : "fail", job.Id), hasSucceeded);
    }

    public bool HasSucceeded(string job) => Locked(() => executions.Exists(one => one.Job == job && one.End?.HasSucceeded == true));

    private IEnumerable<string> FindViolations(Job job, List<Guid> under)
    {
        var earlier = executions.FindAll(one => one.Job == job.Id);
        if (finishedEarlier.Contains(job.Id) || earlier.Exists(one => one.BeganAt > processStart))
            yield return "ran again after it had finished";
        var commands = job.Dependencies.Intersect(graph.Commands.Select(command => command.Id), StringComparer.Ordinal).ToList();
        if (!commands.TrueForAll(HasSucceeded))
            yield return "ran before a dependency had succeeded";
        if (!graph.GatesBefore(job).SetEquals(under.Select(id => requests[id].Gate)))
            yield return "ran without a request of each of its gates";

        var ends = executions.Where(one => commands.Contains(one.Job)).Select(one => one.End?.At ?? 0);
        var dueAt = ends.Concat(under.Select(id => requests[id].ApprovedAt ?? int.MaxValue)).Append(processStart).Max();
        if (under.Exists(id => requests[id].StartSentAt < dueAt))
            yield return "ran without a start of each approval after it became due";

        var covering = under.FindAll(id => graph.GatesCovering(job).Contains(requests[id].Gate));
        var editedAt = edits.FindLast(edit => edit.Job == job.Id && edit.At < dueAt).At;
        if (covering.Exists(id => requests[id].CreatedAt < editedAt))
            yield return "ran a script that was edited after its request";

        // A success that is not in the journal is an interruption too.
        var interrupted = earlier.Where(one => one.End?.HasSucceeded != false).SelectMany(one => one.Requests);
        if (!job.SafeToRepeat && interrupted.Intersect(covering).Any())
            yield return "repeated an interrupted command under the same approval";
    }

    private T Locked<T>(Func<T> read)
    {
        lock (sync)
            return read();
    }

    private sealed record Request(string Gate, int CreatedAt)
    {
        public int? ApprovedAt { get; set; }

        public int StartSentAt { get; set; }
    }

    private sealed record Execution(string Job, List<Guid> Requests, int BeganAt)
    {
        public (int At, bool HasSucceeded)? End { get; set; }
    }
}
