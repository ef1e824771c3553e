using Approvals.Http.Authentication.Tokens;

namespace Approvals.Http.Authentication.SignIn;

/// <summary>The provider has signed a person in, and its claims give no name for this service.</summary>
/// <param name="account">As which the provider knows the person; null when it does not say.</param>
/// <param name="claims">The names of the claims that came.</param>
public sealed class NamelessException(NameFault fault, string? account, IReadOnlyList<string> claims) : Exception("The identity provider did not send a valid user name.")
{
    public NameFault Fault => fault;

    public string? Account => account;

    public IReadOnlyList<string> Claims => claims;
}
