namespace Approvals.Application.PersonalData;

/// <param name="IsNamed">
/// True if the state or the journal names the person. False if the person was only told of the approval, for example as a member of a group.
/// </param>
public sealed record PersonOccurrence(Guid ApprovalId, bool IsNamed)
{
    /// <summary>True if a pseudonym has replaced the name, so that only the hashed payloads of the journal still have it.</summary>
    public bool IsOnlyInPayloads { get; init; }
}
