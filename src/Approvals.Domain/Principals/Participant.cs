namespace Approvals.Domain.Principals;

/// <summary>A requester, starter, voter or delegate. The rules for self-approval, double votes, delegations and allowances all compare participants with <see cref="MayBe"/>.</summary>
/// <param name="Id">The <see cref="Person.Id"/>, or null if only the name is known.</param>
/// <param name="Person">The names and aliases found at authentication. Null for a participant that an approval has recorded.</param>
public readonly record struct Participant(Principal Name, Guid? Id = null, Person? Person = null)
{
    public static Participant Of(Principal name, Person? person) => new(name, person?.Id, person);

    /// <summary>True if the two may be the same human. Only the other participant's name and ID are compared. Use this to forbid an action, never to permit one.</summary>
    /// <param name="since">When the approval was created. Names that were lost before then are ignored.</param>
    public bool MayBe(Participant other, DateTimeOffset since)
    {
        foreach (var alias in Person?.Aliases ?? [])
        {
            if ((alias.Person == other.Id && alias.Until > since) || (alias.IsInCredential && alias.Name == other.Name))
                return true;
        }

        return Name == other.Name || (Id is not null && Id == other.Id) || Person?.HasHeld(other.Name, since) == true;
    }
}
