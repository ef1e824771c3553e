using System.Text.Json;
using Approvals.Domain.Audit;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Allowances;

/// <summary>Identifies where a request's action runs. An allowance covers only requests with the granting request's target, whatever its policy lists in <c>sameAs</c>.</summary>
/// <remarks>
/// The target is not part of the <see cref="CoveredCall"/>, because that digest is stored with each allowance. Computing the target from the granting request
/// applies the rule to every stored allowance, whichever version wrote it.
/// </remarks>
public static class CallTarget
{
    private const string Files = "/commandFiles";

    /// <summary>The context values that must be equal in both requests, or absent from both.</summary>
    public static IReadOnlyList<string> PointersOf(ApprovalRequest request, JsonElement context)
    {
        // Without files, the digest must equal the one that a node before 0.5.0 computes.
        if (!request.Requester.Text.StartsWith("service:github/", StringComparison.Ordinal))
            return JsonPointer.Find(context, Files) is null ? ["/server", "/sandbox"] : ["/server", "/sandbox", Files];
        if (JsonPointer.Find(context, "/workflow") is not null)
            return ["/workflow"];
        return IsDeterminedByCommit(JsonPointer.Find(context, "/event")?.ToString()) ? ["/workflowFile", "/event"] : ["/run"];
    }

    /// <summary>False if the action runs a script or input that the request does not contain, so that it could differ unnoticed.</summary>
    public static bool IsComparable(ApprovalRequest request) =>
        JsonPointer.Find(request.Context.Parse(), Files) is not { ValueKind: JsonValueKind.Array } files
        || files.EnumerateArray().All(file => JsonPointer.Find(file, "/runs") is null);

    /// <summary>True for GitHub events whose runs have no inputs besides the commit, ref and workflow. Any other run is a target by itself.</summary>
    public static bool IsDeterminedByCommit(string? gitHubEvent) => gitHubEvent is "push" or "release";

    /// <returns>A digest of the canonical values that identify the target; null if the context has none of them.</returns>
    public static string? Of(ApprovalRequest request)
    {
        var context = request.Context.Parse();
        List<JsonElement?> values = [.. PointersOf(request, context).Select(pointer => JsonPointer.Find(context, pointer))];
        // Canonical JSON is never empty and contains no line break, so different values cannot produce the same text.
        return values.TrueForAll(value => value is null) ? null : HashChain.Sha256(string.Join('\n', values.Select(value => value is { } present ? CanonicalJson.Write(present) : "")));
    }
}
