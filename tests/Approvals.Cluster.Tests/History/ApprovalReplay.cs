using System.Text.Json;

namespace Approvals.Cluster.Tests.History;

/// <summary>
/// Replays an approval from its journal. The rules are written a second time, on purpose without the code of the product, so that an error stays
/// hidden only if it was made twice.
/// </summary>
internal sealed class ApprovalReplay
{
    private readonly IReadOnlyDictionary<string, Actor> actors;

    public ApprovalReplay(StoredApproval stored, IReadOnlyDictionary<string, Actor> actors)
    {
        this.actors = actors;
        Events = [.. stored.Journal.Select(Parse)];
        var request = Events[0].Event.GetProperty("request");
        Request = request;
        Requester = request.GetProperty("requester").GetString()!;
        Stages = [.. request.GetProperty("stages").EnumerateArray().Select(stage => stage.GetProperty("rules").EnumerateArray().Select(RuleOf).ToList())];
        Sets = [.. request.Entries("stages").Select(stage => SetsOf(stage).Select(rules => rules.Select(RuleOf).ToList()).ToList())];
        SharesVotes = [.. request.Entries("stages").Select(stage => stage.Member("shareVotes")?.GetBoolean() == true)];
        IsMandatory = [.. request.Entries("stages").Select(stage => stage.Member("mandatory")?.GetBoolean() == true)];
        MinRejections = request.GetProperty("requireMinRejections").GetInt32();
        TimeoutMs = request.GetProperty("timeoutMs") is { ValueKind: JsonValueKind.Number } timeout ? timeout.GetInt64() : null;
        TimeoutAction = request.GetProperty("timeoutAction").GetString()!;
        Escalation = [.. request.GetProperty("escalation").EnumerateArray()];
        Label = request.GetProperty("context") is { ValueKind: JsonValueKind.Object } context && context.TryGetProperty("label", out var label)
            ? label.GetString()
            : null;
        Policy = request.Member("policy")?.Deserialize<PolicyVersion>(Recorder.Json);
        var states = new List<ReplayedState>();
        foreach (var replayedEvent in Events)
            states.Add(After(states.Count == 0 ? null : states[^1], replayedEvent));
        States = states;
    }

    public IReadOnlyList<ReplayedEvent> Events { get; }

    /// <summary>The state after each event.</summary>
    public IReadOnlyList<ReplayedState> States { get; }

    public JsonElement Request { get; }

    public string Requester { get; }

    /// <summary>The label that the client put into the context.</summary>
    public string? Label { get; }

    public IReadOnlyList<IReadOnlyList<PolicyRule>> Stages { get; }

    /// <summary>For each stage, the sets of rules that complete it.</summary>
    public IReadOnlyList<List<List<PolicyRule>>> Sets { get; }

    public IReadOnlyList<bool> SharesVotes { get; }

    /// <summary>For each stage, whether it is mandatory.</summary>
    public IReadOnlyList<bool> IsMandatory { get; }

    public bool HasMandatoryStage => IsMandatory.Contains(true);

    public IEnumerable<string?> StageNames => Request.Entries("stages").Select(stage => stage.Member("name")?.GetString());

    /// <summary>The policy version under which the request was admitted; null if the requester chose the rules.</summary>
    public PolicyVersion? Policy { get; }

    public int MinRejections { get; }

    public long? TimeoutMs { get; }

    public string TimeoutAction { get; }

    public IReadOnlyList<JsonElement> Escalation { get; }

    public ReplayedEvent? Decided => Events.FirstOrDefault(replayedEvent => replayedEvent.Type == "decided");

    public bool IsRejectedAutomatically => Decided?.Text("cause") == "auto" && Decided.Text("outcome") == "rejected";

    /// <summary>The approval whose allowance approved this request; null if none did.</summary>
    public Guid? CoveredBy => Decided?.Text("cause") == "allowance" ? Decided.Event.GetProperty("allowance").GetGuid() : null;

    /// <summary>The sets of rules of a stage in a policy or request.</summary>
    public static IEnumerable<IEnumerable<JsonElement>> SetsOf(JsonElement stage) =>
        stage.Member("anyOf") is null
            ? [stage.Entries("rules")]
            : stage.Entries("anyOf").Select(rules => rules.EnumerateArray().AsEnumerable());

    public IEnumerable<ReplayedEvent> EventsOf(string type) => Events.Where(replayedEvent => replayedEvent.Type == type);

    /// <summary>A top-level value of the context, such as <c>/amount</c>; null if it is missing.</summary>
    public JsonElement? ValueAt(string pointer) => Request.Member("context")?.Member(pointer[1..]);

    /// <summary>True if the open stage or a later one is mandatory.</summary>
    public bool AwaitsMandatoryStage(ReplayedState state) => IsMandatory.Skip(state.Stage).Contains(true);

    /// <summary>The state at a version; null if the version was never reached.</summary>
    public ReplayedState? At(int version) => version >= 1 && version <= States.Count ? States[version - 1] : null;

    /// <summary>
    /// The principals for which a person may vote in this state: the person itself, everybody who delegated to this person, and the groups of all of
    /// these. Empty if the person has delegated its own vote.
    /// </summary>
    public IReadOnlyList<string> VotingRightsOf(string person, ReplayedState state)
    {
        if (state.DelegateOf(person) is not null)
            return [];
        var speaksFor = new List<string> { person };
        for (var i = 0; i < speaksFor.Count; i++)
            speaksFor.AddRange(state.Delegations.Where(delegation => delegation.To == speaksFor[i] && !speaksFor.Contains(delegation.From)).Select(delegation => delegation.From).ToList());
        return [.. speaksFor.SelectMany(OwnRightsOf)];
    }

    public IEnumerable<string> OwnRightsOf(string person) => GroupsOf(person).Prepend(person);

    private IReadOnlyList<string> GroupsOf(string person) => actors.TryGetValue(person, out var actor) ? actor.Groups : [];

    private static ReplayedEvent Parse(StoredEvent row)
    {
        var payload = JsonElement.Parse(row.Payload);
        return new ReplayedEvent(
            row.Version, row.Type, row.At,
            payload.GetProperty("actor").GetString(),
            payload.GetProperty("key") is { ValueKind: JsonValueKind.Object } key ? key.GetProperty("scope").GetString() : null,
            payload.GetProperty("event"));
    }

    private static PolicyRule RuleOf(JsonElement rule) =>
        new([.. rule.GetProperty("from").EnumerateArray().Select(name => name.GetString()!)], rule.GetProperty("min").GetInt32());

    private static DateTimeOffset? TimeOf(ReplayedEvent replayedEvent, string member) =>
        replayedEvent.Event.GetProperty(member) is { ValueKind: JsonValueKind.String } time ? time.GetDateTimeOffset() : null;

    private ReplayedState After(ReplayedState? before, ReplayedEvent replayedEvent)
    {
        var next = (before ?? new ReplayedState { Version = 0, At = replayedEvent.At }) with { Version = replayedEvent.Version, At = replayedEvent.At };
        return replayedEvent.Type switch
        {
            "requested" => next with { Deadline = TimeOf(replayedEvent, "deadline") },
            "vote-cast" => next with { Votes = [.. next.Votes, VoteOf(replayedEvent, next) with { Grant = GrantOf(replayedEvent) }] },
            "vote-retracted" => next with { Votes = [.. next.Votes.Where(vote => vote.Person != replayedEvent.Text("by"))] },
            "delegated" => next with { Delegations = [.. DelegationsOfOthers(next, replayedEvent), (replayedEvent.Text("from")!, replayedEvent.Text("to")!)] },
            "delegation-revoked" => next with { Delegations = [.. DelegationsOfOthers(next, replayedEvent)] },
            "commented" => next with { Comments = [.. next.Comments, (replayedEvent.Text("by")!, replayedEvent.Text("text")!)] },
            "stage-opened" => Open(next, replayedEvent.Event.GetProperty("stage").GetInt32()) with
            {
                HasSilentStage = next.HasSilentStage || replayedEvent.IsTimeout,
            },
            "escalated" => next with
            {
                Joined = [.. next.Joined, .. replayedEvent.Event.GetProperty("to").EnumerateArray().Select(name => name.GetString()!)],
                Deadline = TimeOf(replayedEvent, "deadline"),
            },
            // No held request of the load has a limited validity, so none has a deadline while it is ready.
            "held" => next with { IsReady = true, Deadline = null },
            "reopened" => next with { IsReady = false, Deadline = TimeoutMs is { } full ? next.At.AddMilliseconds(full) : null },
            "decided" => next with
            {
                Status = replayedEvent.Text("outcome")!,
                Deadline = null,
                IsReady = false,
                Allowance = HasMandatoryStage ? null : GrantedBy(replayedEvent, next),
            },
            "allowance-used" when next.Allowance is { } allowance => next with { Allowance = allowance with { Used = allowance.Used + 1 } },
            "allowance-ended" when next.Allowance is { } allowance => next with { Allowance = allowance with { IsEnded = true } },
            "revoked" => next with { IsRevoked = true },
            "result-reported" => next with { Result = replayedEvent.Text("message") },
            _ => next,
        };
    }

    private static (int Uses, long ForMs)? GrantOf(ReplayedEvent vote) =>
        vote.Event.Member("allowance") is { } grant ? (grant.GetProperty("uses").GetInt32(), grant.GetProperty("forMs").GetInt64()) : null;

    /// <summary>An approval by votes grants the smallest values of its approving votes, or nothing if one of them grants none.</summary>
    private static ReplayedAllowance? GrantedBy(ReplayedEvent decided, ReplayedState state)
    {
        var grants = state.Votes.Where(vote => vote.Verdict == "approve").Select(vote => vote.Grant).ToList();
        if (decided.Text("outcome") != "approved" || decided.Text("cause") != "votes" || grants.Count == 0 || grants.Contains(null))
            return null;
        var until = decided.At.AddMilliseconds(grants.Min(grant => grant!.Value.ForMs));
        return new ReplayedAllowance(grants.Min(grant => grant!.Value.Uses), until);
    }

    private static IEnumerable<(string From, string To)> DelegationsOfOthers(ReplayedState state, ReplayedEvent replayedEvent) =>
        state.Delegations.Where(delegation => delegation.From != replayedEvent.Text("from"));

    /// <summary>The deadline is computed from the stage, and not read from the event.</summary>
    private ReplayedState Open(ReplayedState state, int stage)
    {
        var timeouts = Request.Entries("stages").Take(stage + 1).Select(opened => opened.Member("timeoutMs")?.GetInt64()).ToList();
        var inherited = timeouts.FindLast(timeout => timeout is not null) ?? TimeoutMs;
        var time = TimeoutAction == "approve" ? inherited : timeouts.ElementAtOrDefault(stage);
        return state with { Stage = stage, Deadline = time is null ? state.Deadline : state.At.AddMilliseconds(time.Value) };
    }

    private StandingVote VoteOf(ReplayedEvent replayedEvent, ReplayedState state) => new(
        replayedEvent.Text("by")!, replayedEvent.Text("verdict")!, replayedEvent.Event.GetProperty("stage").GetInt32(), VotingRightsOf(replayedEvent.Text("by")!, state));
}
