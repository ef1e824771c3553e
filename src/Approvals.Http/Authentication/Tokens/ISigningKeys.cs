using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.Tokens;

/// <summary>The public keys with which an issuer signs its tokens.</summary>
public interface ISigningKeys
{
    /// <summary>Null until the keys have been read once.</summary>
    IEnumerable<SecurityKey>? Keys { get; }

    /// <summary>True if the issuer did not respond last time, so that a token may have a key that is not known yet.</summary>
    bool IsUnreachable => false;

    /// <summary>Called before a token is validated. It logs a failure instead of throwing.</summary>
    /// <param name="keyId">Null if the token does not name its key.</param>
    ValueTask RefreshAsync(string? keyId);
}
