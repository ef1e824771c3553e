using System.Text.Json;

namespace Approvals.Domain.Tests.Support;

/// <summary>The JSON text of an approval. Tests compare approvals by this text, because records compare their lists by reference.</summary>
internal static class ApprovalText
{
    public static string Of(Approval? approval) => approval is null
        ? "none"
        : approval.GetType().Name + approval.Id
          + JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot)
          + JsonSerializer.Serialize(approval.Request, DomainJson.Compact.ApprovalRequest);
}
