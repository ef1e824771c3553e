using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Keeps a job from getting another job's approval because both send the same idempotency key.</summary>
public static class WorkloadReplay
{
    private static readonly string[] JobClaims = ["/environment", "/event_name", "/pipeline_source"];

    private static readonly string[] RunClaims = ["/run_id", "/pipeline_id"];

    /// <summary>Compares the caller with the workload of the request that its key has found.</summary>
    /// <param name="actor">The user whom the caller's token names.</param>
    /// <returns>Null if the request is the caller's own. Otherwise, the key of the caller's own request.</returns>
    public static IdempotencyKey? OwnKeyOf(Workload caller, Principal? actor, IdempotencyKey key, ApprovalRequest earlier)
    {
        if (earlier.Workload is not { } creator)
            return null;
        var pointers = earlier.Conditions()
            .SelectMany(condition => condition.Nodes())
            .Select(node => node.Claim)
            .OfType<string>()
            .Concat(JobClaims)
            .Concat(caller.HasDefaultRun ? RunClaims : [])
            .ToList();
        var values = ValuesOf(caller, pointers);
        if (earlier.Facts?.Initiator is { } initiator && initiator.Name != actor && ReadsInitiator(earlier))
            values += $"\n{actor}";
        if (values == ValuesOf(creator, pointers))
            return null;
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{key.Scope}\n{values}")))[..32];
        return key with { Text = $"{key.Text} {digest}", Scope = digest };
    }

    private static bool ReadsInitiator(ApprovalRequest request) => request.Conditions()
        .SelectMany(condition => condition.Nodes())
        .Any(node => node.Fact is FactPointers.InitiatorName or FactPointers.InitiatorGroups);

    /// <summary>Canonical JSON has no line breaks, so the values cannot run into each other.</summary>
    private static string ValuesOf(Workload workload, List<string> pointers)
    {
        var claims = workload.Claims.Parse();
        var values = pointers.Select(pointer => JsonPointer.Find(claims, pointer) is { } value ? CanonicalJson.Write(value) : "");
        return string.Join('\n', values);
    }
}
