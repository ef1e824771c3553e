using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Identifies the owner of permissions and preferences: a person id, or a name for a user who has no person record.</summary>
/// <param name="PersonId">If this is null, reads use the current or last holder of the name, if there is one.</param>
public sealed record UserKey(Principal Name, Guid? PersonId)
{
    public static implicit operator UserKey(Principal name) => FromPrincipal(name);

    public static UserKey FromPrincipal(Principal name) => new(name, null);

    public static UserKey Of(Caller caller) => new(caller.Self, caller.Person?.Id);
}
