using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>An entry of the administration log that can explain an exception.</summary>
/// <param name="Actor">Null if that person was erased.</param>
/// <param name="Via">The API key that the actor used.</param>
/// <param name="Group">The group to which the actor added a user. Null for other entries.</param>
internal sealed record LoggedAct(long Position, DateTimeOffset At, Principal? Actor, Guid? Via, Principal? Group);
