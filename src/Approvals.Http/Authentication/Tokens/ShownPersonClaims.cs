using System.Text.Json;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.Tokens;

/// <summary>Reads from the claims of a validated token which person it is about, whatever name they have.</summary>
public static class ShownPersonClaims
{
    /// <summary>
    /// Null for a token without an issuer or subject, such as one that was signed with our own key: there the name alone is the person. Entra gives a person
    /// another <c>sub</c> in each application, and another <c>iss</c> in each version of its tokens, but the same <c>tid</c> and <c>oid</c> everywhere. Okta's access
    /// tokens have the login name in <c>sub</c>, and in <c>uid</c> what its ID tokens have there.
    /// </summary>
    /// <param name="name">The name as which the person acts.</param>
    public static ShownPerson? Read(JsonElement claims, Principal name, DateTimeOffset? issued)
    {
        var (issuer, subject) = (Text(claims, "tid"), Text(claims, "oid"));
        if (issuer is null || subject is null)
            (issuer, subject) = (Text(claims, "iss"), (Text(claims, "cid") is null ? null : Text(claims, "uid")) ?? Text(claims, "sub"));
        return issuer is null || subject is null
            ? null
            : new ShownPerson { Issuer = issuer, Subject = subject, Name = name, Addresses = AddressesOf(claims), DisplayName = Text(claims, "name"), AsOf = issued };
    }

    private static IReadOnlyList<Principal> AddressesOf(JsonElement claims) =>
        claims.TryGetProperty("email_verified", out var verified) && verified.ValueKind == JsonValueKind.True
        && Text(claims, "email") is { } email && EmailAddress.IsValid(email) && Principal.TryParse("user:" + email, out var address)
            ? [address]
            : [];

    private static string? Text(JsonElement claims, string name) =>
        claims.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text ? text : null;
}
