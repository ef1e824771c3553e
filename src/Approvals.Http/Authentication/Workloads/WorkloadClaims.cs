using System.Buffers;
using System.Collections.Frozen;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>Turns the claims of a verified token into the service of the first entry that matches them.</summary>
internal static class WorkloadClaims
{
    private static readonly ClaimName[] RunIds = [new("run_id"), new("pipeline_id")];
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 32 };

    /// <summary>The size limit applies to the claims as they are stored, so only what JSON requires is escaped.</summary>
    private static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Returns either the identity or the refusal.</summary>
    public static (Identity? Identity, WorkloadRefusal? Refusal) Read(WorkloadIssuer issuer, JsonWebToken token)
    {
        if (Parse(token) is not { } claims)
            return (null, WorkloadRefusal.Invalid("its claims have a duplicate name, invalid Unicode, a huge number or too many levels"));
        var recorded = Without(claims, [.. Workload.UnrecordedClaims, .. Workload.PrivateClaims]);
        if (recorded.Size > Workload.MaxClaimsSize)
            return (null, WorkloadRefusal.TooLarge(recorded.Size));
        var entries = issuer.EntriesFor(token.Audiences).ToList();
        if (entries.Find(candidate => !DifferencesOf(candidate, claims).Any()) is not { } entry)
            return (null, WorkloadRefusal.NoMatch(entries.SelectMany(candidate => DifferencesOf(candidate, claims))));
        if (entry.SameRun.FirstOrDefault(claim => IsMissing(claim.Find(claims))) is { } missing)
            return (null, WorkloadRefusal.NoRun(entry, missing));
        var outsiderEvent = OutsiderEvents.Find(entry, claims);
        var all = Without(claims, Workload.UnrecordedClaims);
        var users = new RunUserMapping(entry, claims);
        var identity = new Identity(entry.Service, FrozenSet<Principal>.Empty, Roles.Requester)
        {
            Workload = new Workload(issuer.Name, recorded, RunOf(entry, claims, isIsolated: outsiderEvent is not null))
            {
                HasDefaultRun = entry.HasDefaultRun,
                AllClaims = all.Size == recorded.Size ? null : all,
                OutsiderEvent = outsiderEvent,
            },
            RunActor = users.Actor,
            RunUsers = new RunUsers(users.UserOf, users.Remedy),
        };
        return (identity, null);
    }

    /// <summary>Returns null for claims that could be read in two ways, or that a receipt could not contain.</summary>
    private static JsonElement? Parse(JsonWebToken token)
    {
        try
        {
            var claims = JsonElement.Parse(Base64UrlEncoder.DecodeBytes(token.EncodedPayload), Strict);
            _ = CanonicalJson.Write(claims);
            return claims;
        }
        catch (Exception invalid) when (invalid is JsonException or FormatException or InvalidOperationException)
        {
            return null;
        }
    }

    private static RawJson Without(JsonElement claims, IReadOnlyList<string> names)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, Compact))
        {
            writer.WriteStartObject();
            var kept = claims.EnumerateObject().Where(claim => !names.Contains(claim.Name, StringComparer.Ordinal));
            foreach (var claim in kept)
                claim.WriteTo(writer);
            writer.WriteEndObject();
        }

        return new RawJson(Encoding.UTF8.GetString(buffer.WrittenSpan));
    }

    private static IEnumerable<string> DifferencesOf(WorkloadOptions entry, JsonElement claims) => entry.Claims
        .Where(pattern => !pattern.Matches(claims))
        .Select(pattern => WorkloadRefusal.Difference(entry, pattern.Claim.Text, pattern.Claim.FindText(claims), pattern.Pattern))
        .Concat(PublicIssuers.LacksOwner(entry) ? [$"{entry.Path} names no repository or owner, so it matches nothing"] : []);

    /// <summary>An empty value would put unrelated jobs into one run.</summary>
    private static bool IsMissing(JsonElement? value) =>
        value is not { } found || CanonicalJson.Write(found) is "null" or "\"\"" or "{}" or "[]";

    /// <summary>Requests store this digest, so a change to its format would cut running jobs off from their requests.</summary>
    /// <param name="isIsolated">True for an outsider's run, which must not reach the requests of a branch with its subject.</param>
    private static string RunOf(WorkloadOptions entry, JsonElement claims, bool isIsolated)
    {
        var ids = isIsolated && entry.HasDefaultRun ? RunIds.Where(claim => claim.Find(claims) is not null) : [];
        // Canonical JSON has no line breaks, so the lines cannot run into each other.
        var lines = entry.SameRun.Concat(ids)
            .Select(claim => $"{claim}={CanonicalJson.Write(claim.Find(claims)!.Value)}")
            .Order(StringComparer.Ordinal)
            .Prepend(entry.Issuer);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
    }
}
