using System.Collections.Frozen;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Microsoft.AspNetCore.DataProtection;

namespace Approvals.Http.Authentication.Embedding;

/// <summary>
/// Creates and reads tokens for embedded cards. They are encrypted with the keys that all nodes share, are short-lived, and allow only a few calls.
/// </summary>
public sealed class EmbedTokens(IDataProtectionProvider protection, TimeProvider time)
{
    public const string Prefix = "et_";

    private readonly IDataProtector protector = protection.CreateProtector("embed-token.v1");

    public string Write(Identity identity, DateTimeOffset expires) => Prefix + protector.Protect(JsonSerializer.Serialize(
        new Claims(identity.Self.Text, [.. identity.Groups.Select(group => group.Text)], (int)identity.Roles, identity.Scope?.ApprovalId)
        {
            Expires = expires.ToUnixTimeMilliseconds(),
            AsOf = identity.AsOf?.ToUnixTimeSeconds(),
            Session = identity.SessionId,
            Shown = identity.Shown,
        },
        EmbedJson.Default.Claims));

    /// <summary>Returns null for a token that this service did not issue, or that has expired.</summary>
    public Identity? Read(string token)
    {
        try
        {
            var claims = JsonSerializer.Deserialize(protector.Unprotect(token[Prefix.Length..]), EmbedJson.Default.Claims)!;
            var expires = DateTimeOffset.FromUnixTimeMilliseconds(claims.Expires);
            return expires <= time.GetUtcNow() ? null : new Identity(
                Principal.Parse(claims.Self), claims.Groups.Select(Principal.Parse).ToFrozenSet(), (Roles)claims.Roles)
            {
                Expires = expires,
                AsOf = claims.AsOf is { } seconds ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null,
                Scope = new EmbedScope(claims.ApprovalId),
                SessionId = claims.Session,
                Shown = claims.Shown,
            };
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    internal sealed record Claims(string Self, string[] Groups, int Roles, Guid? ApprovalId)
    {
        public required long Expires { get; init; }

        public long? AsOf { get; init; }

        public Guid? Session { get; init; }

        public ShownPerson? Shown { get; init; }
    }
}

[JsonSerializable(typeof(EmbedTokens.Claims))]
internal sealed partial class EmbedJson : JsonSerializerContext;
