using Approvals.Actors.Messages;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;
using Decider = Approvals.Domain.Decider;

namespace Approvals.Actors.Entities;

/// <summary>
/// Commands that an entity decides together, from the decision to the answers, with one atomic write between them or, without events, a check of the state.
/// What a command needs beside the rules is here, the same for the entities of shards, for local ones and for stand-ins: who is out of office, which
/// approval has the idempotency key, and who is told of the change.
/// </summary>
internal sealed class EntityCommit
{
    private readonly Guid id;
    private readonly Approval? before;
    private readonly EntityServices services;
    private readonly List<PendingCommand> requests;
    private readonly List<DecisionResult> results;
    private JournalEntry? entry;

    /// <summary>Decides the commands one after the other, each on the state that the one before leaves.</summary>
    /// <param name="before">The state of the entity; null when there is no such approval.</param>
    /// <param name="now">The database's time.</param>
    /// <param name="evidence">See <see cref="DecisionContext.Evidence"/>.</param>
    public EntityCommit(
        Guid id, Approval? before, List<PendingCommand> requests, EntityServices services, DateTimeOffset now, SilenceEvidence? evidence,
        FreezeSet freezes)
    {
        (this.id, this.before, this.requests, this.services) = (id, before, requests, services);
        (BeganAt, LastArrival) = (services.Time.GetTimestamp(), ArrivalCounter.Last);
        results = new List<DecisionResult>(requests.Count);
        var working = before;
        for (var i = 0; i < requests.Count; i++)
        {
            var request = requests[i] = requests[i].WithLateness(now, working);
            // The recovery has loaded the claim and the restore. For these commands, EvidenceRead has also loaded the group.
            var result = OrderRules.NeedsFacts(request.Command)
                ? Decider.Decide(id, working, StartFacts.LoadedWith(working, freezes), request.Command, now, request.CommandId, evidence)
                : Decider.Decide(id, working, request.Command, now, request.CommandId, evidence, freezes);
            if (services.OutOfOffice() is { IsEmpty: false } away)
                result = OutOfOfficeDelegation.Delegate(id, result, now, person => away.DelegateOf(person, now), away.PersonOf);
            working = result.After;
            results.Add(result);
        }
    }

    public IReadOnlyList<PendingCommand> Requests => requests;

    public IReadOnlyList<DecisionResult> Results => results;

    /// <summary>A timestamp of the monotonic clock, taken before anything was sent to the database.</summary>
    public long BeganAt { get; }

    /// <summary>The number of the newest command that had arrived by then.</summary>
    public long LastArrival { get; }

    /// <summary>False when there is nothing to write, so that only the state has to be confirmed.</summary>
    public bool HasEvents => results.Exists(result => result.Events.Count > 0);

    /// <summary>True if the replies are valid only while the freezes are unchanged.</summary>
    public bool DependsOnFreezes => After is not null && results.Exists(result => result.FreezeChanges is not null);

    public bool ChangesGroup => results.Exists(result => result.Group is not null);

    /// <summary>The state that follows; null when there is no such approval.</summary>
    public Approval? After => results[^1].After;

    /// <summary>What is sent to the database. Only for an approval that exists.</summary>
    public JournalEntry Entry => entry ??= JournalEntryFactory.Create(id, before, results, Create?.Key, ValidUntil()).JudgedAs(Create);

    /// <summary>How many events of this commit the journal has acknowledged to the entity.</summary>
    public int Acknowledged { get; set; }

    /// <summary>Tells everybody who waits for it what the database has accepted, and answers the commands.</summary>
    public void Complete()
    {
        services.Meters.RecordCommit(this);
        EntityTraces.RecordDecision(this);
        if (!Entry.IsCheck)
        {
            services.Feed.Publish(Entry.After);
            if (Entry.Notifications.Count > 0)
                services.DeliveryTrigger.Raise(id, Entry.After.Request.Priority);
        }

        Reply();
    }

    public void Reply()
    {
        for (var i = 0; i < requests.Count; i++)
        {
            var (request, result) = (requests[i], results[i]);
            // The create with this key may have been accepted before the operator made the minimum policy stricter.
            if (result.Refusal is { Code: RefusalCode.PolicyViolation } refusal && request.Command is ApprovalCommand.Create { Key: not null })
                _ = AnswerFromHolderAsync(request, () => request.Reply(id, null, refusal, changed: false));
            else
                request.Reply(result.After?.Id ?? id, result.After, result.Refusal, result.Refusal is null && result.Changed);
        }
    }

    /// <summary>
    /// Answers a create with the approval that has its idempotency key. It runs outside the entity, which may restart meanwhile.
    /// </summary>
    /// <param name="otherwise">Runs if no other approval has the key.</param>
    public async Task AnswerFromHolderAsync(PendingCommand request, Action otherwise)
    {
        var create = (ApprovalCommand.Create)request.Execute!.Command;
        try
        {
            if (await services.Journal.FindByKeyAsync(create.Request.Requester.Text, create.Key!.Text, CancellationToken.None) is not { } holder || holder.Id == id)
                otherwise();
            else if (holder.BodyHash != create.Key.BodyHash)
                request.Reply(holder.Id, null, Refusal.KeyReused, changed: false);
            else
                request.Reply(holder.Id, await services.Reads.ReadConfirmedAsync(holder.Id), null, changed: false);
        }
        catch (Exception failure)
        {
            request.Fail(CommandFailure.NotDone, failure.Message);
        }
    }

    public void FailAll(CommandFailure failure, string detail, bool cannotWrite = false) =>
        requests.ForEach(request => request.Fail(failure, detail, cannotWrite));

    private ApprovalCommand.Create? Create => requests[0].Command as ApprovalCommand.Create;

    /// <summary>The earliest time limit of the commands that produced events; null when they have no limit.</summary>
    private DateTimeOffset? ValidUntil()
    {
        DateTimeOffset? earliest = null;
        for (var i = 0; i < requests.Count; i++)
        {
            if (results[i].Changed && requests[i].Execute is { } execute && execute.ValidUntil < (earliest ?? DateTimeOffset.MaxValue))
                earliest = execute.ValidUntil;
        }

        return earliest;
    }
}
