using System.Text.Json;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>The JSON form of an approval in the HTTP API.</summary>
public static class ApprovalJson
{
    /// <summary>Reads an approval exactly as the client reads a response.</summary>
    public static Approval Parse(ReadOnlySpan<byte> json) => JsonSerializer.Deserialize(json, ClientJson.Default.Approval)!;

    /// <summary>Returns the name of a status in the API, such as <c>approved</c>.</summary>
    internal static string NameOf(ApprovalStatus status) => status.ToString().ToLowerInvariant();

    /// <summary>Returns the name of an effective status in the API, such as <c>revoked</c>.</summary>
    internal static string NameOf(EffectiveStatus status) => status.ToString().ToLowerInvariant();

    /// <summary>Returns the name of a verdict in the API, such as <c>approve</c>.</summary>
    internal static string NameOf(Verdict verdict) => verdict.ToString().ToLowerInvariant();
}
