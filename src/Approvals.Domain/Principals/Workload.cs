using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Principals;

/// <summary>The CI job or pod behind a request, as its platform's OpenID token describes it. No request body can set it.</summary>
/// <param name="Claims">The token's claims as a JSON object, except <c>aud</c>, <c>jti</c> and the times. Empty after an erasure.</param>
/// <param name="Run">A digest of the issuer and the claims that identify one run. An erasure keeps it.</param>
public sealed record Workload(string Issuer, RawJson Claims, string Run)
{
    /// <summary>The size limit of <see cref="Claims"/>, in bytes of UTF-8.</summary>
    public const int MaxClaimsSize = 8 * 1024;

    /// <summary>The claims that <see cref="Claims"/> omits, because they describe the token rather than the workload.</summary>
    public static IReadOnlyList<string> UnrecordedClaims { get; } = ["aud", "jti", "iat", "nbf", "exp"];

    /// <summary>The claims that conditions can read, but that are too large or too personal to record.</summary>
    public static IReadOnlyList<string> PrivateClaims { get; } = ["groups_direct", "user_identities"];

    /// <summary><see cref="Claims"/> with the <see cref="PrivateClaims"/>, if the token has any. The created request drops it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? AllClaims { get; init; }

    /// <summary>The run's event, if outsiders can start it and the entry does not name it. Conditions then distrust the claims.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OutsiderEvent { get; init; }

    /// <summary>True if the claims identified the request's initiator.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasVerifiedInitiator { get; init; }

    /// <summary>True if <c>SameRun</c> is not set, so that <see cref="Run"/> can cover many pipelines. It is not stored.</summary>
    [JsonIgnore]
    public bool HasDefaultRun { get; init; }

    /// <summary>True for a JSON Pointer into one of the <see cref="PrivateClaims"/>.</summary>
    public static bool IsPrivate(string pointer) =>
        pointer.Split('/') is [_, var name, ..] && PrivateClaims.Contains(name, StringComparer.Ordinal);
}
