using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Why a person's logins were not changed.</summary>
public abstract record LoginRefusal
{
    private LoginRefusal(string message) => Message = message;

    public string Message { get; }

    public sealed record UnknownPerson() : LoginRefusal("No person has this name. Invite them, or wait until they have signed in.");

    public sealed record Taken(Principal Login) : LoginRefusal($"{Login.Name} is another person's name or login.");
}
