using System.Text.Json;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.History.Checks;

namespace Approvals.Cluster.Tests.Support;

/// <summary>
/// An invented run: one approval with a deadline, what clients saw of it, and what the database contains. It has no breach as long as a test does not
/// plant a fault in it.
/// </summary>
internal sealed class RecordedExample
{
    public const string Ann = "user:ann";
    public const string Bob = "user:bob";
    public const string Cleo = "user:cleo";
    public const string Requester = "user:ci";
    public const string Operator = "user:olga";
    public const string PolicyName = "deploy";

    public static readonly DateTimeOffset Start = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    public static readonly object[] Rules = [new { from = new[] { Ann, Bob, "group:security" }, min = 2 }];

    private readonly List<RecordedExample> others = [];
    private readonly List<(string Type, string? Actor, object Event, DateTimeOffset At)> events = [];
    private int seconds;

    public Guid Id { get; init; } = Guid.Parse("0199a0b0-0000-7000-8000-000000000001");

    public List<Operation> Operations { get; } = [];

    public List<Fault> Faults { get; } = [];

    public List<SettledPeriod> SettledPeriods { get; } = [];

    public List<ShardStay> ShardStays { get; } = [];

    public List<StoredPolicy> Policies { get; } = [];

    /// <summary>Changes to the stored approval.</summary>
    public List<Func<StoredApproval, StoredApproval>> Tampering { get; } = [];

    public List<Func<StoredApproval, StoredApproval>> Copies { get; } = [];

    public DateTimeOffset ReadAt { get; set; } = Start.AddMinutes(10);

    public string Label { get; init; } = "deploy";

    public string TimeoutAction { get; init; } = "reject";

    public int MinRejections { get; init; } = 1;

    /// <summary>The version of the named policy under which the request is admitted; null if the requester chooses the rules.</summary>
    public int? PolicyVersion { get; init; }

    public string Tool { get; init; } = "write";

    public int Amount { get; init; }

    public bool HasSecondStage { get; init; }

    /// <summary>True if the first stage is mandatory.</summary>
    public bool IsMandatory { get; init; }

    private long Clock => (Start.AddSeconds(seconds) - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    public DateTimeOffset Deadline { get; private set; }

    /// <summary>Adds the create request with its key and its acknowledgement.</summary>
    public RecordedExample Created(string? key = "key-1")
    {
        string[] stages = HasSecondStage ? ["review", "large"] : ["review"];
        var policy = PolicyVersion is { } version ? new { name = PolicyName, version } : null;
        Deadline = Start.AddSeconds(seconds + 1).AddMinutes(2);
        AddEvent("requested", Requester, new
        {
            id = Id,
            request = new
            {
                requester = Requester,
                policy,
                stages = stages.Select(name => new { name, rules = Rules, mandatory = IsMandatory && name == "review" }),
                requireMinRejections = MinRejections,
                allowSelfApproval = false,
                timeoutMs = 120_000,
                timeoutAction = TimeoutAction,
                escalation = Array.Empty<object>(),
                context = new { label = Label, policy = policy?.name, tool = Tool, amount = Amount },
            },
            deadline = Deadline,
        });
        return AddOperation(Verb.Create, Requester, argument: Label, key: key);
    }

    public RecordedExample Approves(string person) => Votes(person, "approve").AddOperation(Verb.Approve, person);

    public RecordedExample Rejects(string person) => Votes(person, "reject").AddOperation(Verb.Reject, person);

    public RecordedExample Votes(string person, string verdict) => AddEvent("vote-cast", person, new { by = person, verdict, stage = 0 });

    public RecordedExample Retracts(string person) => AddEvent("vote-retracted", person, new { by = person, stage = 0 }).AddOperation(Verb.Retract, person);

    public RecordedExample Delegates(string from, string to) => AddEvent("delegated", from, new { from, to }).AddOperation(Verb.Delegate, from, argument: to);

    public RecordedExample Comments(string person, string text, string? key = null) =>
        AddEvent("commented", person, new { by = person, text }).AddOperation(Verb.Comment, person, argument: text, key: key);

    public RecordedExample Decided(string outcome, string cause, string? actor = null, DateTimeOffset? at = null) =>
        AddEvent("decided", actor, new { outcome, cause }, at);

    public RecordedExample Reads(string person = Requester) => AddOperation(Verb.Read, person);

    public RecordedExample Polls(string person = Requester) => AddOperation(Verb.Poll, person).AddOperation(Verb.Await, person);

    /// <summary>Adds an event to the journal, without a request or a response.</summary>
    public RecordedExample AddEvent(string type, string? actor, object eventData, DateTimeOffset? at = null)
    {
        seconds++;
        if (at is { } moment && moment > Start.AddSeconds(seconds))
            seconds = (int)Math.Ceiling((moment - Start).TotalSeconds);
        events.Add((type, actor, eventData, at ?? Start.AddSeconds(seconds)));
        return this;
    }

    /// <summary>Adds a request with its correct response.</summary>
    public RecordedExample AddOperation(Verb verb, string person, string? argument = null, string? key = null, End end = End.Ok)
    {
        seconds++;
        Operations.Add(new Operation
        {
            Number = Operations.Count + 1,
            Verb = verb,
            Person = person,
            Approval = Id,
            Argument = argument,
            Key = key,
            Invoked = Clock - 500_000,
            Completed = Clock,
            End = end,
            Status = 200,
            Version = events.Count,
            Seen = StatusNow(),
        });
        return this;
    }

    /// <summary>Adds another approval to the run and returns it. Its steps begin at the current time.</summary>
    public RecordedExample Add(RecordedExample other)
    {
        other.seconds = seconds;
        others.Add(other);
        return other;
    }

    public Operation Last(Verb verb) => Operations.Last(operation => operation.Verb == verb);

    /// <summary>Replaces the last operation of this kind.</summary>
    public void Change(Verb verb, Func<Operation, Operation> change) => Operations[Operations.FindLastIndex(operation => operation.Verb == verb)] = change(Last(verb));

    public IReadOnlyList<string> Check() => Checker.Check(Run());

    public CheckedRun Run()
    {
        var operations = Operations.Concat(others.SelectMany(other => other.Operations)).OrderBy(operation => operation.Invoked);
        Actor[] actors = [new(Cleo, ["group:security"]), new(Ann, []), new(Bob, [])];
        StoredApproval[] approvals = [Stored(), .. Copies.Select(copy => copy(Stored())), .. others.Select(other => other.Stored())];
        return new CheckedRun(
            new RecordedHistory([.. operations], actors, Faults, SettledPeriods) { ShardStays = ShardStays },
            new Content(approvals, ReadAt) { Policies = Policies },
            DeadlineBounds.Promised);
    }

    private string StatusNow() => events.FindLast(entry => entry.Type == "decided") is { Event: { } decided }
        ? JsonSerializer.SerializeToElement(decided).GetProperty("outcome").GetString()!
        : "pending";

    private StoredApproval Stored()
    {
        var rows = new List<StoredEvent>();
        var previous = new string('0', 64);
        foreach (var (type, actor, eventData, at) in events)
        {
            var payload = JsonSerializer.Serialize(new { type, actor, key = (object?)null, @event = eventData });
            var record = JsonSerializer.Serialize(new { approvalId = Id, version = rows.Count + 1, payloadHash = ChainCheck.Sha256(payload) });
            var hash = ChainCheck.Sha256(previous + record);
            rows.Add(new StoredEvent(rows.Count + 1, type, at, payload, record, previous, hash));
            previous = hash;
        }

        return Tampering.Aggregate(StateOf(rows, previous), (stored, tamper) => tamper(stored));
    }

    private StoredApproval StateOf(List<StoredEvent> rows, string head)
    {
        var votes = Standing();
        var pending = StatusNow() == "pending";
        return new StoredApproval
        {
            Id = Id,
            Requester = Requester,
            Version = rows.Count,
            Status = StatusNow(),
            Deadline = pending ? Deadline : null,
            Request = "{}",
            State = JsonSerializer.Serialize(new
            {
                headHash = head,
                decision = pending ? null : new { outcome = StatusNow() },
                votes = votes.Select(vote => new { by = vote.Person, verdict = vote.Verdict }),
            }),
            Comments = JsonSerializer.Serialize(Events("commented")),
            Journal = rows,
            Votes = votes,
            Timers = pending ? [Deadline] : AllowanceTimers(),
            OpenInboxRows = pending ? 2 : 0,
        };
    }

    private List<DateTimeOffset> AllowanceTimers()
    {
        var grant = Events("vote-cast").Select(vote => JsonSerializer.SerializeToElement(vote).Member("allowance")).LastOrDefault();
        if (grant is null || IsMandatory || Events("allowance-ended").Any())
            return [];
        return [events.Find(entry => entry.Type == "decided").At.AddMilliseconds(grant.Value.GetProperty("forMs").GetInt64())];
    }

    private IEnumerable<object> Events(string type) => events.Where(entry => entry.Type == type).Select(entry => entry.Event);

    private List<(string Person, string Verdict)> Standing()
    {
        var standing = new List<(string Person, string Verdict)>();
        foreach (var (type, actor, eventData, _) in events)
        {
            if (type == "vote-cast")
                standing.Add((actor!, JsonSerializer.SerializeToElement(eventData).GetProperty("verdict").GetString()!));
            else if (type == "vote-retracted")
                standing.RemoveAll(vote => vote.Person == actor);
        }

        return standing;
    }
}
