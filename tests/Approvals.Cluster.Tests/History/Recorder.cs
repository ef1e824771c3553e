using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Approvals.Cluster.Tests.History;

/// <summary>
/// Writes the history during the run, one JSON object per line: users, invocations, ends of operations, and faults. An invocation is written before
/// its request is sent, so that a crash of the recorder cannot hide it.
/// </summary>
internal sealed class Recorder : IDisposable
{
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private readonly Lock gate = new();
    private readonly string path;
    private readonly StreamWriter file;
    private readonly long epoch;
    private readonly long started = Stopwatch.GetTimestamp();
    private readonly int[] ends = new int[3];
    private long number;
    private int written;

    public Recorder(string path)
    {
        this.path = path;
        file = new StreamWriter(path);
        epoch = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() * 1000;
    }

    /// <summary>The current time in microseconds since the Unix epoch, on a monotonic clock.</summary>
    public long Now => epoch + (long)Stopwatch.GetElapsedTime(started).TotalMicroseconds;

    public void AddActor(Actor actor) => Write("actor", actor);

    public Operation Invoke(Verb verb, string person, int node, Guid? approval, string? key = null, string? argument = null)
    {
        var operation = new Operation
        {
            Number = Interlocked.Increment(ref number),
            Verb = verb,
            Person = person,
            Node = node,
            Approval = approval,
            Key = key,
            Argument = argument,
            Invoked = Now,
        };
        Write("invoke", operation);
        return operation;
    }

    /// <summary>
    /// Records the end of an operation. The caller sets <see cref="Operation.End"/> and the data of the response; this method sets the time.
    /// </summary>
    public void Complete(Operation ended)
    {
        Interlocked.Increment(ref ends[(int)ended.End]);
        if (ended is { End: End.Ok, Verb: <= Verb.Override })
            Interlocked.Increment(ref written);
        Write("end", ended with { Completed = Now });
    }

    public void Note(Fault fault) => Write("fault", fault);

    public void Note(SettledPeriod period) => Write("calm", period);

    public void Note(ShardStay stay) => Write("stay", stay);

    /// <summary>The number of acknowledged writes, including repetitions.</summary>
    public int Written => Volatile.Read(ref written);

    /// <summary>The number of requests and waits that have ended, with any result.</summary>
    public int Ended => Count(End.Ok) + Count(End.Fail) + Count(End.Unknown);

    public int Count(End end) => Volatile.Read(ref ends[(int)end]);

    /// <summary>The history so far. The clients wait while it is read.</summary>
    public RecordedHistory Read()
    {
        lock (gate)
        {
            file.Flush();
            return RecordedHistory.Read(path);
        }
    }

    public void Dispose()
    {
        lock (gate)
            file.Dispose();
    }

    private void Write<T>(string type, T what)
    {
        var line = JsonSerializer.Serialize(new Dictionary<string, T>(StringComparer.Ordinal) { [type] = what }, Json);
        lock (gate)
            file.WriteLine(line);
    }
}
