using System.Text.Json.Serialization;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain;

/// <summary>How an approval ended.</summary>
/// <param name="By">The people who decided; empty if nobody did, as when a timeout ends the request.</param>
public sealed record Decision(Outcome Outcome, Cause Cause, IReadOnlyList<Principal> By)
{
    /// <summary>The reason that was given with the last vote, the cancellation or the override; null if there was none.</summary>
    public string? Reason { get; init; }

    /// <summary>The reason for programs; null if no code applies. See also <see cref="UncodedReasons"/>.</summary>
    public ReasonCode? ReasonCode { get; init; }

    /// <summary>The values that a request for changes suggests, by JSON Pointer into the context; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Suggestion { get; init; }

    /// <summary>The input values that were approved, or those of the last rejecting vote; null if there are none.</summary>
    public RawJson? Inputs { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The newer approval that took the place of this one; null if none did.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? SupersededBy { get; init; }

    /// <summary>The approval whose allowance covers this one; null if none does.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Allowance { get; init; }

    /// <summary>True for a rejection that asks for a changed request. Its last rejecting vote has the feedback and its author.</summary>
    public bool RequestsChanges() => ReasonCode == Domain.ReasonCode.ChangesRequested;

    /// <summary>True if votes completed the last stage after an earlier stage had passed by silence.</summary>
    public bool FollowsSilence() => Cause == Cause.Timeout && By.Count > 0;

    /// <summary>True if votes ended the request, even if an earlier stage had passed by silence.</summary>
    public bool EndsWithVotes() => Cause == Cause.Votes || FollowsSilence();
}
