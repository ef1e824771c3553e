using Approvals.Domain.Principals;

namespace Approvals.Domain.People;

/// <summary>Whose a shown name is or was.</summary>
/// <param name="IsSomebodyElse">
/// True if whoever shows the name now knows the person as another one: two subjects of one issuer are two people, and so are two users of the directory.
/// </param>
/// <param name="HasLeft">True if the name ended because the person has left.</param>
public sealed record NameRecord(Guid Person, HeldName Held, bool IsSomebodyElse, bool HasLeft)
{
    /// <summary>True if the name is that of a local account.</summary>
    public bool IsLocal { get; init; }
}
