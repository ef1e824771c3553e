using Approvals.Domain.Holds;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;
using Approvals.Domain.Timers;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>The service without actors or a database: its named policies, their requests, the people and a virtual clock.</summary>
/// <param name="seed">Makes the request IDs unique among histories.</param>
internal sealed class World(int seed, PolicyDocument policy)
{
    private static readonly DateTimeOffset Beginning = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private readonly Dictionary<Principal, Caller> callers = Cast.Everyone.ToDictionary(caller => caller.Self);

    public DateTimeOffset Now { get; private set; } = Beginning;

    public NamedPolicy Policy { get; private set; } = VersionOf(1, policy);

    public List<TrackedRequest> Requests { get; } = [];

    public List<Commit> Commits { get; } = [];

    /// <summary>The delegate of each user who is out of office.</summary>
    public Dictionary<Principal, Principal> OutOfOffice { get; } = [];

    /// <summary>The freezes that have not been lifted. Invariants judge by this list.</summary>
    public List<ModelFreeze> Freezes { get; } = [];

    /// <summary>The same freezes as the product sees them.</summary>
    public FreezeSet Snapshot { get; set; } = FreezeSet.None;

    /// <summary>The product's concurrency groups, by key. Invariants judge by <see cref="ModelOrder"/>.</summary>
    public Dictionary<string, StartGroup> Groups { get; } = new(StringComparer.Ordinal);

    public PlantedFault Fault { get; init; }

    public bool IsFrozen(TrackedRequest request) =>
        Freezes.Exists(freeze => freeze.Covers(request, Now)) && request.Ledger.Decision?.Cause != Cause.Override;

    /// <summary>The state that a read by ID returns.</summary>
    public Approval Read(TrackedRequest request) => WithGroup(request.State)!.Under(Snapshot);

    /// <summary>Adds the concurrency group, as the storage does.</summary>
    public Approval? WithGroup(Approval? state)
    {
        if (state is null || !GroupKey.MayApplyTo(state))
            return state;
        var group = GroupKey.Of(state.Request) is { } key
            ? Groups.GetValueOrDefault(key) ?? new StartGroup(key)
            : Groups.Values.FirstOrDefault(held => held.Running.Any(running => running.Id == state.Id));
        if (Baseline.IsNeededToStart(state))
            group = group! with { Baseline = Baseline.Of(state, RunsBefore(state, group)) };
        return state with { Group = group };
    }

    /// <param name="name">One of <see cref="ModelPolicies"/>.</param>
    public NamedPolicy PolicyNamed(string name) => ModelPolicies.EnvironmentOf(name) is { } environment
        ? Policy with { Name = name, Document = Policy.Document with { Environment = environment } }
        : Policy;

    public Caller CallerOf(Principal name) => callers[name];

    public Guid IdOf(int number) => new(seed, (short)number, 0x7000, 0x80, 0, 0, 0, 0, 0, 0, 0);

    public void ChangePolicy(PolicyDocument document) => Policy = VersionOf(Policy.Version + 1, document);

    public void SetGroups(Principal name, IReadOnlyCollection<Principal> groups) => callers[name] = callers[name] with { Groups = groups };

    /// <summary>Takes a minute, so that no later request has the same time as the reset.</summary>
    public void ResetPassword(Principal name, bool isEmailed)
    {
        var account = new AccountOrigin(Cast.Operator.Self, isEmailed ? null : Now);
        callers[name] = callers[name] with { Person = callers[name].Person! with { Account = account } };
        foreach (var request in Requests)
        {
            if (isEmailed)
                request.ResetUsers.Remove(name);
            else
                request.ResetUsers.Add(name);
        }

        Wait(1);
    }

    public void Wait(int minutes)
    {
        Now = Now.AddMinutes(minutes);
        // A ready request is woken only by its own timers, so that a missing release timer is noticed.
        foreach (var request in Requests.Where(request => !request.IsReady || HasDueTimer(request)))
            Send(request, new ApprovalCommand.RunDueTimers());
    }

    /// <summary>Decides a command without committing the result.</summary>
    public DecisionResult Try(TrackedRequest request, ApprovalCommand command)
    {
        var evidence = SilenceRule.IsDue(request.State, Now) ? Evidence() : null;
        var freezes = Fault == PlantedFault.DecisionIgnoresFreezes ? FreezeSet.None : Snapshot;
        var state = WithGroup(request.State);
        return Decider.Decide(request.Id, state, StartFacts.LoadedWith(state, freezes), command, Now, evidence: evidence);
    }

    /// <summary>Decides and commits a command, as an entity does.</summary>
    public DecisionResult Send(TrackedRequest request, ApprovalCommand command)
    {
        var result = Try(request, command);
        result = OutOfOfficeDelegation.Delegate(request.Id, result, Now, OutOfOffice.GetValueOrDefault, name => callers[name].Person);
        Save(request, result);
        return result;
    }

    public void Save(TrackedRequest request, DecisionResult result)
    {
        // The baseline belongs to the request that was read with the group, so the storage does not keep it.
        if (result.Group is { } group)
            Groups[group.Key] = group with { Baseline = null };
        if (result.Events.Count == 0 && result.Start is null)
            return;
        Commits.Add(new Commit(request, request.State, result) { WasFrozen = IsFrozen(request) });
        request.Inbox.Write(request.State, result);
        request.State = result.After! with { Group = null };
        if (result.Events.Any(recorded => recorded.Event is ApprovalEvent.Redeemed))
            this.RecordRedemption(request);
        foreach (var recorded in result.Events)
            request.Ledger.Record(recorded, Commits.Count, CallerOf);
    }

    private GroupRuns RunsBefore(Approval state, StartGroup group)
    {
        List<Approval> peers = [.. Requests.Where(request => request.GroupKey == group.Key).Select(request => request.State).Reverse()];
        var started = peers.OfType<Approval.Decided>().Where(peer => !peer.IsUnused).ToList();
        var unstarted = peers.Select(peer => peer with { Group = group })
            .Where(peer => StartRules.CanStillStart(peer, StartFacts.AssumedFor(peer), Now));
        return GroupRuns.Of(group, started, [.. unstarted], state);
    }

    private bool HasDueTimer(TrackedRequest request) => ApprovalTimers.Upcoming(request.State).Any(timer => timer.At <= Now);

    private SilenceEvidence Evidence() =>
        new() { AvailableSince = Beginning, People = [.. callers.Values.Where(caller => !OutOfOffice.ContainsKey(caller.Self))] };

    private static NamedPolicy VersionOf(int version, PolicyDocument document) =>
        new(ModelPolicies.Plain, version, document) { UpdatedAt = Beginning, UpdatedBy = Cast.Operator.Self };
}
