using System.Text.Json;
using Approvals.Client.Pins;

namespace Approvals.Client.Workflows;

/// <summary>
/// Follows the files that the values of <c>contextFrom</c> describe, such as the model behind a metric. These are the files that a value
/// names, and those that both the value's job and a covered job use.
/// </summary>
internal sealed class OutputFiles(
    IEnumerable<Job> jobs, IReadOnlyDictionary<string, IJobHandler> handlers, RunJournal journal, CancellationToken stop)
{
    /// <summary>The key in <see cref="SubjectRecord.Files"/> of the files that the values name. No job type is empty.</summary>
    public const string Key = "";

    private readonly ILookup<string, Job> gatesBySource = jobs
        .SelectMany(gate => ContextReferences.SourcesOf(gate).Select(source => (Source: source, Gate: gate)))
        .ToLookup(reference => reference.Source, reference => reference.Gate, StringComparer.Ordinal);

    /// <summary>Adds the state of a job's files to the record of its success, if an approval shows its output.</summary>
    public void Record(Job job, SuccessRecord success)
    {
        if (!gatesBySource.Contains(job.Id))
            return;
        var result = new Dictionary<string, JobResult>(StringComparer.Ordinal) { [job.Id] = success.ToResult() };
        var named = gatesBySource[job.Id].SelectMany(gate => Pin(ContextReferences.ValuesOf(gate, result)).Digests);
        if (Merge(named.Concat(FilesOf(job)).Where(pin => File.Exists(pin.Key))) is { Count: > 0 } files)
            journal.Append(success with { Files = files });
    }

    /// <summary>Pins the files and directories that the values name.</summary>
    public JobPins Pin(JsonElement? values)
    {
        var paths = TextsIn(values ?? default).Where(text => ArgumentPaths.LooksLikePath(text) && Path.Exists(text));
        var pins = new ProgramPins("", [.. paths]).Read(stop);
        pins.Digests.Remove(journal.PinKey);
        return pins;
    }

    /// <summary>The files that the values name and that differ from an earlier request.</summary>
    public List<string> FindChanges(JsonElement? values, SubjectRecord subject) =>
        PinSet.Differences(subject.Files.GetValueOrDefault(Key, []), Pin(values).Digests, stop);

    /// <summary>The pinned files that have changed between the end of the gate's source jobs and its request.</summary>
    public List<string> FindChangesSinceOutput(Job gate, IEnumerable<JobPins> pins) =>
        CompareShared(RecordedFor(gate), Merge(pins.SelectMany(files => files.Digests)));

    /// <summary>Covered jobs may add and remove files, but the next job must not get other content than the values describe.</summary>
    public bool HaveChanged(Job gate, Job next, JsonElement? values, SubjectRecord subject)
    {
        var recorded = RecordedFor(gate);
        if (recorded.Count == 0)
            return false;
        var approved = Merge(subject.Files.Values.SelectMany(files => files).Where(pin => recorded.ContainsKey(pin.Key)));
        return CompareShared(approved, Merge(Pin(values).Digests.Concat(FilesOf(next)))).Exists(Path.Exists);
    }

    private static IEnumerable<string> TextsIn(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.EnumerateObject().SelectMany(member => TextsIn(member.Value)),
        JsonValueKind.Array => value.EnumerateArray().SelectMany(TextsIn),
        JsonValueKind.String => [value.GetString()!],
        _ => [],
    };

    private static Dictionary<string, string> Merge(IEnumerable<KeyValuePair<string, string>> pins) =>
        pins.DistinctBy(pin => pin.Key, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);

    private List<string> CompareShared(Dictionary<string, string> before, Dictionary<string, string> now) => PinSet.Differences(
        Merge(before.Where(pin => now.ContainsKey(pin.Key))), Merge(now.Where(pin => before.ContainsKey(pin.Key))), stop);

    private Dictionary<string, string> FilesOf(Job job) => (handlers[job.Type] as IFileJobHandler)?.ReadNamedFiles(job, stop) ?? [];

    private Dictionary<string, string> RecordedFor(Job gate) =>
        Merge(ContextReferences.SourcesOf(gate).SelectMany(id => journal.Current.Succeeded.GetValueOrDefault(id)?.Files ?? []));
}
