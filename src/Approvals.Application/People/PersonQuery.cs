using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Selects a person by the issuer and subject of a credential or, if it has none, as the current or last holder of the name.</summary>
public sealed record PersonQuery(Principal Name, string? Issuer = null, string? Subject = null)
{
    /// <summary>True to select the person who has <see cref="Name"/> as a login. Never use the result to permit an action.</summary>
    public bool IsLogin { get; init; }

    public static PersonQuery Of(Principal name, ShownPerson? claims) =>
        claims is { Issuer: { } issuer, Subject: { } subject } ? new(name, issuer, subject) : new(name);
}
