using System.Diagnostics;
using Approvals.Actors.Messages;
using Approvals.Domain;

namespace Approvals.Actors.Entities;

/// <summary>The spans of commands, from the gateway to the commit. While nobody records traces, nothing is created.</summary>
internal static class EntityTraces
{
    private static readonly ActivitySource Source = new(ActorOptions.MeterName);

    /// <summary>The current span as a <c>traceparent</c>, for a command that is sent to an entity; null while nobody records traces.</summary>
    public static string? Current => Source.HasListeners() ? Activity.Current?.Id : null;

    /// <summary>Begins the span of a command at its entity. The entity ends it with its answer.</summary>
    public static Activity? StartCommand(ExecuteCommand execute) =>
        Source.HasListeners() ? StartDetached(CommandName.Of(execute.Command), ContextOf(execute.TraceParent), execute.ApprovalId) : null;

    /// <summary>Begins the span of a write. It belongs to the first command, and is linked with the others that are written together with it.</summary>
    public static Activity? StartCommit(EntityCommit commit)
    {
        if (!Source.HasListeners())
            return null;
        // The commit of a timer has no parent, and must not get the span of whoever woke this thread.
        Activity.Current = null;
        var commands = commit.Requests.Select(request => request.Span).OfType<Activity>().ToList();
        return Source.StartActivity(
            "commit", ActivityKind.Internal, commands.FirstOrDefault()?.Context ?? default, TagsOf(commit.Entry.Id), commands.Skip(1).Select(other => new ActivityLink(other.Context)));
    }

    /// <summary>
    /// Records a decision in the trace of the requester, as a span from the creation to the decision, and links that span with the command that
    /// decided.
    /// </summary>
    public static void RecordDecision(EntityCommit commit)
    {
        if (!Source.HasListeners() || commit.Entry is not { IsCheck: false, After: Approval.Decided approval })
            return;
        var requester = ContextOf(approval.Request.TraceParent);
        for (var i = 0; i < commit.Results.Count; i++)
        {
            if (requester != default && commit.Results[i].Events.Any(recorded => recorded.Event is ApprovalEvent.Decided))
                RecordDecision(approval, requester, commit.Requests[i].Span);
        }
    }

    /// <summary>Adds a decision that was committed outside an entity to the requester's trace.</summary>
    public static void RecordDecision(Approval.Decided approval)
    {
        if (ContextOf(approval.Request.TraceParent) is var requester && requester != default)
            RecordDecision(approval, requester, null);
    }

    private static void RecordDecision(Approval.Decided approval, ActivityContext requester, Activity? command)
    {
        command?.AddLink(new ActivityLink(requester));
        using var span = StartDetached("decision", requester, approval.Id, approval.CreatedAt, command is null ? null : [new ActivityLink(command.Context)]);
        span?.SetTag("approval.outcome", approval.Decision.Outcome.ToString().ToLowerInvariant())
            .SetTag("approval.cause", approval.Decision.Cause.ToString().ToLowerInvariant())
            .SetEndTime(approval.Decision.At.UtcDateTime);
    }

    /// <summary>
    /// Begins a span without making it the current one, because the entity handles other messages before this span ends, and they do not belong to it.
    /// </summary>
    private static Activity? StartDetached(string name, ActivityContext parent, Guid approvalId, DateTimeOffset startTime = default, IEnumerable<ActivityLink>? links = null)
    {
        var current = Activity.Current;
        Activity.Current = null;
        var span = Source.StartActivity(name, ActivityKind.Internal, parent, TagsOf(approvalId), links, startTime);
        Activity.Current = current;
        return span;
    }

    private static ActivityContext ContextOf(string? traceParent) => ActivityContext.TryParse(traceParent, null, isRemote: true, out var context) ? context : default;

    private static IEnumerable<KeyValuePair<string, object?>> TagsOf(Guid approvalId) => [new("approval.id", approvalId.ToString())];
}
