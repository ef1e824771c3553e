using System.Buffers;
using System.Collections.Frozen;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Approvals.Application.Facts.Verification;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>Turns the claims of a verified token into the service of the first entry that matches them.</summary>
internal static class WorkloadClaims
{
    private static readonly ClaimName Actor = new("actor");
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 32 };

    /// <summary>The size limit applies to the claims as they are stored, so only what JSON requires is escaped.</summary>
    private static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Returns either the identity or the refusal.</summary>
    public static (Identity? Identity, WorkloadRefusal? Refusal) Read(WorkloadIssuer issuer, JsonWebToken token)
    {
        if (Parse(token) is not { } claims)
            return (null, WorkloadRefusal.Invalid("its claims have a duplicate name, invalid Unicode, a huge number or too many levels"));
        var recorded = Recorded(claims);
        if (recorded.Size > Workload.MaxClaimsSize)
            return (null, WorkloadRefusal.TooLarge(recorded.Size));
        var entries = issuer.EntriesFor(token.Audiences).ToList();
        if (entries.Find(candidate => candidate.Claims.All(pattern => pattern.Matches(claims))) is not { } entry)
            return (null, WorkloadRefusal.NoMatch(entries.SelectMany(candidate => DifferencesOf(candidate, claims))));
        if (entry.SameRun.FirstOrDefault(claim => IsMissing(claim.Find(claims))) is { } missing)
            return (null, WorkloadRefusal.NoRun(entry, missing));
        var identity = new Identity(entry.Service, FrozenSet<Principal>.Empty, Roles.Requester)
        {
            Workload = new Workload(issuer.Name, recorded, RunOf(entry, claims)) { HasDefaultRun = entry.HasDefaultRun },
            RunActor = ActorOf(entry, claims),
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

    private static RawJson Recorded(JsonElement claims)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, Compact))
        {
            writer.WriteStartObject();
            var kept = claims.EnumerateObject().Where(claim => !Workload.UnrecordedClaims.Contains(claim.Name, StringComparer.Ordinal));
            foreach (var claim in kept)
                claim.WriteTo(writer);
            writer.WriteEndObject();
        }

        return new RawJson(Encoding.UTF8.GetString(buffer.WrittenSpan));
    }

    private static IEnumerable<string> DifferencesOf(WorkloadOptions entry, JsonElement claims) => entry.Claims
        .Where(pattern => !pattern.Matches(claims))
        .Select(pattern => WorkloadRefusal.Difference(entry, pattern.Claim.Text, pattern.Claim.FindText(claims), pattern.Pattern));

    /// <summary>An empty value would put unrelated jobs into one run.</summary>
    private static bool IsMissing(JsonElement? value) =>
        value is not { } found || CanonicalJson.Write(found) is "null" or "\"\"" or "{}" or "[]";

    /// <summary>Requests store this digest, so a change to its format would cut running jobs off from their requests.</summary>
    private static string RunOf(WorkloadOptions entry, JsonElement claims)
    {
        // Canonical JSON has no line breaks, so the lines cannot run into each other.
        var lines = entry.SameRun
            .Select(claim => $"{claim}={CanonicalJson.Write(claim.Find(claims)!.Value)}")
            .Order(StringComparer.Ordinal)
            .Prepend(entry.Issuer);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
    }

    private static Principal? ActorOf(WorkloadOptions entry, JsonElement claims) =>
        Platform.Of(claims) == Platform.GitHub && Actor.FindText(claims) is { } login && entry.GitHubUsers.ContainsKey(login)
            ? entry.GitHubUsers[login]
            : entry.Initiator?.Apply(claims);
}
