using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>An entry of the administration log that can explain an exception.</summary>
/// <param name="Actor">Null if version 0.3.0 erased that person.</param>
/// <param name="Via">The API key that the actor used.</param>
/// <param name="Group">The group that a user joined or left. Null for other entries.</param>
internal sealed record LoggedAct(long Position, DateTimeOffset At, Principal? Actor, Guid? Via, Principal? Group)
{
    /// <summary>True if a second person approved the change.</summary>
    public bool IsApproved { get; init; }
}
