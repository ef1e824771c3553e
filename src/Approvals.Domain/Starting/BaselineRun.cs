using System.Text.Json.Serialization;
using Approvals.Domain.Requests;
using Approvals.Domain.Sources;

namespace Approvals.Domain.Starting;

/// <summary>What the readers of a request may know about another request of its group. It has none of that request's texts.</summary>
/// <param name="At">The time of the result, or else of the start, or else of the creation.</param>
/// <param name="Commit">Null if the commit of the other request is unknown.</param>
public sealed record BaselineRun(Guid Id, RunState State, DateTimeOffset At, string? Commit)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? CommittedAt { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRollback { get; init; }

    /// <summary>True if the request is behind this commit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAhead { get; init; }

    /// <summary>True if both requests name their ref, and the refs differ.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOnOtherRef { get; init; }

    /// <summary>True for a live run that promised no result and reported none. Its commit may never have been deployed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNoResult { get; init; }

    /// <summary>Any commit from before this time may be behind a run that a restore has lost; null if that is ruled out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? LostUntil { get; init; }

    internal static BaselineRun Of(Approval approval, GroupRun run)
    {
        if (run.Approval is { } other)
            return Of(approval, run.State, run.At, other) with { LostUntil = run.LostUntil };

        var comparison = run.Commit is null ? null : approval.Request.Source?.ComparisonWith(run.Commit);
        return new BaselineRun(run.Place.Id, run.State, run.At, run.Commit)
        {
            IsAhead = comparison?.Relation == CommitRelation.Behind,
            HasNoResult = run.State == RunState.Live,
            LostUntil = comparison is null ? run.LostUntil : null,
        };
    }

    internal static BaselineRun Of(Approval approval, RunState state, DateTimeOffset at, Approval other)
    {
        var ownRef = approval.Request.Source?.Ref;
        var otherRef = other.Request.Source?.Ref;
        return new BaselineRun(other.Id, state, at, other.Request.Commit)
        {
            CommittedAt = SourceOrder.CommitTimeOf(other),
            IsRollback = other.Request.IsRollback,
            IsAhead = state != RunState.Following && SourceOrder.IsBehind(approval.Request, other.Request),
            IsOnOtherRef = ownRef is not null && otherRef is not null && ownRef != otherRef,
            HasNoResult = state == RunState.Live && other is Approval.Decided { Result: null },
        };
    }
}
