using System.Security.Cryptography;
using System.Text;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Requests;

namespace Approvals.Application.Freezes;

/// <summary>The steps that starting a freeze and creating a schedule have in common.</summary>
internal static class FreezeCreation
{
    /// <summary>A retry gets the same ID on every node, so it cannot create a second freeze or schedule.</summary>
    public static Guid IdFor(IdempotencyKey? key) =>
        key is null ? Guid.CreateVersion7() : new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(key.Scope)).AsSpan(0, 16));

    /// <summary>A misspelled name would freeze nothing. A deleted policy is accepted, because it can still have pending requests.</summary>
    public static async Task CheckPoliciesAsync(FreezeTerms? terms, ICurrentPolicies policies, ValidationErrors errors)
    {
        var names = terms?.Policies ?? terms?.Except ?? [];
        if (names.Count == 0)
            return;

        var field = terms!.Policies is null ? "except" : "policies";
        var known = await policies.CurrentAsync();
        foreach (var name in names.Where(name => known.Find(name) is null))
            errors.Add(field, $"The policy '{name}' does not exist.");
    }
}
