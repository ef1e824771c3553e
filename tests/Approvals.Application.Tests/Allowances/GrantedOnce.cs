using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Tests.Allowances;

/// <summary>What the votes for one approval allow, as a reader of the manual would note it.</summary>
/// <param name="By">Who approved.</param>
/// <param name="Values">What the policy names, as text; null where there is no value.</param>
internal sealed record GrantedOnce(
    Guid Approval, DateTimeOffset DecidedAt, IReadOnlyList<Principal> By, int Uses, long ForMs, Principal Requester, int PolicyVersion, string? WorkflowId, IReadOnlyList<string?> Values)
{
    public DateTimeOffset Until { get; } = DecidedAt.AddMilliseconds(ForMs);

    public bool IsTakenBack { get; set; }

    /// <summary>How many uses the journal of the approval has.</summary>
    public int Counted { get; set; }

    /// <summary>The approvals that name it.</summary>
    public List<Guid> Covered { get; } = [];

    /// <summary>True if a request is one of those that it is for.</summary>
    public bool IsFor(ApprovalRequest request) =>
        request.Requester == Requester && request.Policy?.Version == PolicyVersion && request.WorkflowId == WorkflowId && !By.Contains(request.Initiator)
        && ValuesOf(request).Zip(Values).All(pair => pair.First is not null && pair.First == pair.Second);

    /// <summary>Only the members of the context of these tests.</summary>
    public static IReadOnlyList<string?> ValuesOf(ApprovalRequest request)
    {
        var context = request.Context.Parse();
        return [.. new[] { "tool", "path" }.Select(name => context.TryGetProperty(name, out var value) ? Plain(value) : null)];
    }

    private static string Plain(JsonElement value) => value.ValueKind == JsonValueKind.Number ? "number " + value.GetDecimal().ToString("0.###", System.Globalization.CultureInfo.InvariantCulture) : value.GetRawText();
}
