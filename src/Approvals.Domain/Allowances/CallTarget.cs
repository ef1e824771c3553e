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
    /// <summary>The context values that must be equal in both requests, or absent from both.</summary>
    public static IReadOnlyList<string> PointersOf(ApprovalRequest request, JsonElement context) =>
        !request.Requester.Text.StartsWith("service:github/", StringComparison.Ordinal) ? ["/server", "/sandbox"]
        : JsonPointer.Find(context, "/workflow") is not null ? ["/workflow"]
        : IsDeterminedByCommit(JsonPointer.Find(context, "/event")?.ToString()) ? ["/workflowFile", "/event"]
        : ["/run"];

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
