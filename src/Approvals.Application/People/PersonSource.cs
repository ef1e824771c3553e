namespace Approvals.Application.People;

/// <summary>Where a user's identity comes from.</summary>
public enum PersonSource
{
    Local,
    Scim,
    Sso,

    /// <summary>Only a name is known, because the user's credentials had no issuer and subject.</summary>
    Token,
}
