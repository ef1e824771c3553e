namespace Approvals.Http.Authentication.Tokens;

/// <summary>Why the claims of a token name no person.</summary>
public enum NameFault
{
    /// <summary>The claim with the name did not come.</summary>
    Missing,

    /// <summary>The name is a mail address that the provider did not verify.</summary>
    Unverified,

    /// <summary>No person can have the name that came.</summary>
    Unusable,
}
