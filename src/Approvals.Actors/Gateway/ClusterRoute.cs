using System.Diagnostics.Metrics;
using Akka.Actor;
using Approvals.Actors.Entities;
using Approvals.Actors.Messages;
using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Domain;

namespace Approvals.Actors.Gateway;

/// <summary>
/// Sends a command to its entity in a cluster: to the shard and, if that does not answer while members are changing, to a stand-in on this node. Either of
/// them may carry it out late or not at all. So the command has an id, which gives it one effect only, and a time from which on it has no effect.
/// </summary>
internal sealed class ClusterRoute : IDisposable
{
    /// <summary>How long after the call the shard may carry a command out, measured on the database's clock.</summary>
    public static readonly TimeSpan ShardLimit = TimeSpan.FromSeconds(5);

    /// <summary>The same while members are changing. It is shorter, because the caller may have to wait for its end.</summary>
    public static readonly TimeSpan ShardLimitWhileChanging = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The same for a stand-in. It is longer, because the stand-in may have to wait for the end of the shard's time, and shorter than
    /// <see cref="RecentCommand.KeptFor"/>, so that the approval still knows whether the shard has carried the command out.
    /// </summary>
    private static readonly TimeSpan StandInLimit = TimeSpan.FromSeconds(8);

    private readonly RouteServices services;
    private readonly Func<IActorRef> standIns;
    private readonly Meter meter = new(ActorOptions.MeterName);
    private readonly Counter<long> byRegion;
    private readonly Counter<long> byStandIn;

    public ClusterRoute(RouteServices services)
    {
        this.services = services;
        standIns = () => services.StandIns;
        byRegion = meter.CreateCounter<long>("approvals.commands.by_region", description: "Number of commands handled by the node that hosts the request's shard.");
        byStandIn = meter.CreateCounter<long>("approvals.commands.by_stand_in", description: "Number of commands handled by a temporary actor on this node instead of by the node that hosts the request's shard.");
    }

    /// <returns>The answer of an entity, once no other one can carry the command out any more.</returns>
    public async Task<object> AskAsync(Guid id, ApprovalCommand command)
    {
        // Without the database's time the command would have no valid limit.
        if (!services.Clock.IsKnown && !await TryAsync(services.Reads.ReadAsync(id)))
            return new CommandFailed(id, CommandFailure.NotDone, "The database time is not available yet. No changes were made. Try again shortly.");
        var (sentAt, areChanging) = (services.Clock.Now, services.Members.AreChanging);
        var limit = services.Options.TimeLimits.Scale(areChanging ? ShardLimitWhileChanging : ShardLimit);
        var execute = new ExecuteCommand(id, command, Guid.NewGuid(), sentAt + limit) { TraceParent = EntityTraces.Current };
        if (services.Members.IsOutOfReach(Shard.Of(id)))
            return Count(byStandIn, await AskStandInAsync(execute, sentAt));
        // After a change, a host can be slow, and even a shard of this node can hold messages back. A due timer has no time to wait.
        var isUrgent = command is ApprovalCommand.RunDueTimers && services.Members.MayDelayTimers && services.Active.Find(id) is null;
        if (isUrgent && await AskStandInAsync(execute, sentAt) is var first and not CommandFailed { Failure: CommandFailure.NotTaken })
            return Count(byStandIn, first);

        var shard = AskShardAsync(execute);
        if (await IsAnsweredAsync(shard, Shard.Of(id), areChanging))
            return Count(byRegion, await shard);
        var hasShardDeclined = shard.IsCompleted;
        var reply = await AskStandInAsync(execute, sentAt);
        if (hasShardDeclined || HasEffect(execute, reply) || IsUnknown(reply))
            return Count(byStandIn, reply);

        await WaitAsync(shard, execute.ValidUntil - services.Clock.Now);
        var late = shard.IsCompleted ? await shard : Unanswered(execute);
        if (HasEffect(execute, late))
            return Count(byRegion, late);
        // A commit that the database accepted in time may still be in progress, and the stand-in would not see it.
        if (IsUnknown(late) && !await TryAsync(services.Reads.ReadSettledAsync(id, execute.ValidUntil)))
            return late;
        // Nobody else can interfere now.
        reply = await AskStandInAsync(execute, sentAt);
        return reply is CommandFailed && IsUnknown(late) ? late : Count(byStandIn, reply);
    }

    /// <summary>
    /// Only the stand-ins receive this, and stop if their state is older. An entity of a shard notices the commits of others at its next write.
    /// </summary>
    public void Invalidate(Guid id, int version)
    {
        if (services.HasStandIn(id))
            services.StandIns.Tell(new ApprovalChanged(id, version, IsPending: true), ActorRefs.NoSender);
    }

    public void Dispose() => meter.Dispose();

    private async Task<object> AskShardAsync(ExecuteCommand execute)
    {
        try
        {
            // An active entity on this node is asked directly, because the region and the shard in between each cost a thread switch.
            var reply = await CommandAttempt.AskAsync(() => services.Active.Find(execute.ApprovalId) ?? services.Region, execute, services.Options.AskTimeout);
            return reply is CommandReply { IsApprovalOmitted: true } large ? await WithApprovalAsync(large) : reply;
        }
        catch (AskTimeoutException)
        {
            return Unanswered(execute);
        }
    }

    /// <summary>Adds the approval that was too large for the message. It may be newer than the answer, as a read after the answer would be.</summary>
    private async Task<object> WithApprovalAsync(CommandReply reply)
    {
        var read = services.Reads.ReadConfirmedAsync(reply.ApprovalId);
        return await TryAsync(read) && await read is { } approval
            ? reply with { Approval = approval, IsApprovalOmitted = false }
            : new CommandFailed(reply.ApprovalId, CommandFailure.OutcomeUnknown, "Timed out reading the result from the database. Retry the request.");
    }

    /// <summary>
    /// Waits for the shard as long as no members are changing, because then only load can delay its answer, and a stand-in would add to the load. A shard
    /// that moves counts as a change, because Akka drops without a notice what it held back for an entity that was stopping.
    /// </summary>
    /// <param name="wereChanging">Whether members were changing when the command was sent, so that it may have reached the shard too late.</param>
    private async Task<bool> IsAnsweredAsync(Task<object> shard, int number, bool wereChanging)
    {
        var owner = services.Members.OwnerOf(number);
        for (var wait = services.Options.StandInAfter; ; wait = services.Options.StandInAfter / 2)
        {
            await WaitAsync(shard, wait);
            var areChanging = wereChanging || services.Members.AreChanging;
            if (shard.IsCompleted)
                return !areChanging || await shard is not CommandFailed { Failure: CommandFailure.NotTaken or CommandFailure.NotDone };
            if (services.Members.AreChanging || (owner is not null && services.Members.OwnerOf(number) != owner))
                return false;
        }
    }

    private async Task<object> AskStandInAsync(ExecuteCommand execute, DateTimeOffset sentAt)
    {
        try
        {
            // A new message, because the state that answers it has to be confirmed after it was sent.
            var again = new ExecuteCommand(execute.ApprovalId, execute.Command, execute.CommandId, sentAt + services.Options.TimeLimits.Scale(StandInLimit)) { TraceParent = execute.TraceParent };
            var reply = await CommandAttempt.AskAsync(standIns, again, services.Options.AskTimeout);
            // An entity that finds the command carried out says "unchanged". But the caller has sent it once, and it has changed the approval.
            return reply is CommandReply answer && answer.Approval?.HasApplied(execute.CommandId) == true ? answer with { Changed = true } : reply;
        }
        catch (AskTimeoutException)
        {
            return Unanswered(execute);
        }
    }

    private async Task WaitAsync(Task answer, TimeSpan limit) =>
        await answer.WaitAsync(limit > TimeSpan.Zero ? limit : TimeSpan.Zero, services.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <returns>Whether the database answered.</returns>
    private static async Task<bool> TryAsync(Task read)
    {
        try
        {
            await read;
            return true;
        }
        catch (JournalException)
        {
            return false;
        }
    }

    /// <summary>Whether another attempt would find the command carried out. Due timers have the same result whoever runs them.</summary>
    private static bool HasEffect(ExecuteCommand execute, object reply) => reply is CommandReply answer && (answer.Changed || execute.Command is ApprovalCommand.RunDueTimers);

    private static bool IsUnknown(object reply) => reply is CommandFailed { Failure: CommandFailure.OutcomeUnknown };

    private static CommandFailed Unanswered(ExecuteCommand execute) =>
        new(execute.ApprovalId, CommandFailure.OutcomeUnknown, "The approval's actor did not respond in time, so the command may or may not take effect. Retry the request.");

    private static object Count(Counter<long> by, object reply)
    {
        if (reply is CommandReply)
            by.Add(1);
        return reply;
    }
}
