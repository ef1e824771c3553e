using System.Diagnostics.Metrics;
using Akka.Actor;
using Approvals.Actors.Entities;
using Approvals.Actors.Messages;
using Approvals.Application.Cluster;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Domain;

namespace Approvals.Actors.Gateway;

/// <summary>Sends commands from outside the actor system to the entities, and returns their answers.</summary>
public sealed class ApprovalGateway : IApprovalGateway, IDisposable
{
    /// <summary>
    /// Each try finds a shard of this node with a probability of this node's share of all shards. With three nodes 16 tries are enough in 99.8 % of
    /// cases.
    /// </summary>
    private const int MostTries = 16;

    private readonly NewApprovalIds newIds;
    private readonly IShards shards;
    private readonly ActorOptions options;
    private readonly TimeProvider time;
    private readonly Func<IActorRef> local;
    private readonly CommandMeters meters;
    private volatile IActorRef? entities;
    private volatile ClusterRoute? cluster;
    private int inFlight;

    internal ApprovalGateway(NewApprovalIds newIds, IShards shards, ActorOptions options, TimeProvider time)
    {
        (this.newIds, this.shards, this.options, this.time) = (newIds, shards, options, time);
        local = () => entities ?? throw new JournalUnavailableException("This node is starting or shutting down. No changes were made. Try again shortly.");
        meters = new CommandMeters(() => InFlight);
    }

    public int InFlight => Volatile.Read(ref inFlight);

    /// <summary>
    /// Generates an id in a shard that this node hosts, if it hosts any, so that the create and most later commands need no other node.
    /// </summary>
    public Guid NewId()
    {
        var hosted = shards.Hosted;
        var now = time.GetUtcNow();
        var id = Guid.CreateVersion7(now);
        for (var tries = 1; tries < MostTries && hosted.Count is > 0 and < Shard.Count && !hosted.Contains(Shard.Of(id)); tries++)
            id = Guid.CreateVersion7(now);
        newIds.Add(id);
        return id;
    }

    public async Task<CommandResult> AskAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
    {
        // Deadlines have places of their own, because a flood of votes must not hold them up.
        if (Interlocked.Increment(ref inFlight) > options.MaxInFlight + (command is ApprovalCommand.RunDueTimers ? options.MaxConcurrentTimers : 0))
        {
            Interlocked.Decrement(ref inFlight);
            meters.RecordOverload(command);
            throw new JournalOverloadedException("Too many commands are in progress on this node. No changes were made. Try again later.");
        }

        object? reply = null;
        try
        {
            reply = await (cluster is { } route ? route.AskAsync(id, command) : AskLocallyAsync(id, command));
            return AnswerOf(reply);
        }
        catch (AskTimeoutException late)
        {
            throw new JournalUnavailableException("The approval's actor did not respond in time, so the outcome is unknown. Retry the request.", late);
        }
        finally
        {
            Interlocked.Decrement(ref inFlight);
            meters.Record(command, reply);
        }
    }

    /// <summary>Another node has committed this version, so a stand-in or local entity with an older state stops.</summary>
    public void Invalidate(Guid id, int version)
    {
        cluster?.Invalidate(id, version);
        entities?.Tell(new ApprovalChanged(id, version, IsPending: true), ActorRefs.NoSender);
    }

    public void Dispose()
    {
        meters.Dispose();
        cluster?.Dispose();
    }

    /// <summary>Sets the parent of the entities in a process without a cluster; null when the actors have ended.</summary>
    internal void Attach(IActorRef? parent) => entities = parent;

    /// <summary>Sets the route to the entities of a cluster; null when the actors have ended.</summary>
    internal void AttachCluster(ClusterRoute? route)
    {
        cluster?.Dispose();
        cluster = route;
    }

    /// <summary>
    /// Without a cluster an approval has only one entity, and only a command that no entity took is sent again. So the command needs no id and no
    /// time limit.
    /// </summary>
    private Task<object> AskLocallyAsync(Guid id, ApprovalCommand command) =>
        CommandAttempt.AskAsync(local, new ExecuteCommand(id, command, Guid.Empty, DateTimeOffset.MaxValue) { TraceParent = EntityTraces.Current }, options.AskTimeout);

    private static CommandResult AnswerOf(object reply) => reply switch
    {
        CommandReply answer => new CommandResult(answer.Approval, answer.Refusal, answer.Changed),
        CommandFailed { Failure: CommandFailure.Overloaded } failed => throw new JournalOverloadedException(failed.Detail),
        CommandFailed { Failure: CommandFailure.Fault } failed => throw new InvalidOperationException(failed.Detail),
        CommandFailed failed => throw new JournalUnavailableException(failed.Detail) { CannotWrite = failed.CannotWrite },
        _ => throw new InvalidOperationException($"An entity sent an unexpected reply: {reply.GetType().Name}."),
    };
}

/// <summary>Counts the commands that this node sent to entities, by their outcome.</summary>
internal sealed class CommandMeters : IDisposable
{
    private readonly Meter meter = new(ActorOptions.MeterName);
    private readonly Counter<long> commands;

    /// <param name="inFlight">Returns how many commands are not yet answered.</param>
    public CommandMeters(Func<int> inFlight)
    {
        commands = meter.CreateCounter<long>("approvals.commands", description: "Number of commands, such as creates and votes, by command and outcome.");
        meter.CreateObservableGauge("approvals.commands.in_flight", inFlight, description: "Number of commands in progress on this node.");
    }

    /// <param name="reply">The answer of the entity; null when none came in time.</param>
    public void Record(ApprovalCommand command, object? reply) => commands.Add(1, new("command", CommandName.Of(command)), new("outcome", OutcomeOf(reply)));

    public void RecordOverload(ApprovalCommand command) => commands.Add(1, new("command", CommandName.Of(command)), new("outcome", "overloaded"));

    public void Dispose() => meter.Dispose();

    private static string OutcomeOf(object? reply) => reply switch
    {
        CommandReply { Refusal: not null } => "refused",
        CommandReply { Changed: true } => "changed",
        CommandReply => "unchanged",
        CommandFailed { Failure: CommandFailure.Overloaded } => "overloaded",
        CommandFailed { Failure: CommandFailure.NotDone or CommandFailure.NotTaken } => "not_done",
        CommandFailed { Failure: CommandFailure.Fault } => "fault",
        _ => "unknown",
    };
}
