using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.Audit;
using Approvals.Domain.Comments;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Preferences;
using Approvals.Domain.Receipts;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Domain;

/// <summary>The JSON form of the domain types in the journal, in the state row and in the API.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true, Converters = [typeof(UtcJsonConverter)])]
[JsonSerializable(typeof(ApprovalRequest))]
[JsonSerializable(typeof(ApprovalSnapshot))]
[JsonSerializable(typeof(IReadOnlyList<Comment>))]
[JsonSerializable(typeof(Remarks))]
[JsonSerializable(typeof(ApprovalView))]
[JsonSerializable(typeof(PolicyDocument))]
[JsonSerializable(typeof(PolicyRecord))]
[JsonSerializable(typeof(ReceiptView))]
[JsonSerializable(typeof(PolicyView))]
[JsonSerializable(typeof(AuditRecord))]
[JsonSerializable(typeof(AuditPayload))]
[JsonSerializable(typeof(PersonalPreferences))]
[JsonSerializable(typeof(ApprovalEvent.Requested))]
[JsonSerializable(typeof(ApprovalEvent.VoteCast))]
[JsonSerializable(typeof(ApprovalEvent.VoteRetracted))]
[JsonSerializable(typeof(ApprovalEvent.Delegated))]
[JsonSerializable(typeof(ApprovalEvent.DelegationRevoked))]
[JsonSerializable(typeof(ApprovalEvent.Commented))]
[JsonSerializable(typeof(ApprovalEvent.Reminded))]
[JsonSerializable(typeof(ApprovalEvent.StageOpened))]
[JsonSerializable(typeof(ApprovalEvent.Escalated))]
[JsonSerializable(typeof(ApprovalEvent.Decided))]
[JsonSerializable(typeof(ApprovalEvent.Redeemed))]
[JsonSerializable(typeof(ApprovalEvent.Revoked))]
[JsonSerializable(typeof(ApprovalEvent.ResultReported))]
[JsonSerializable(typeof(ApprovalEvent.AllowanceUsed))]
[JsonSerializable(typeof(ApprovalEvent.AllowanceEnded))]
[JsonSerializable(typeof(ApprovalEvent.Erased))]
[JsonSerializable(typeof(ApprovalEvent.Pseudonymized))]
[JsonSerializable(typeof(ApprovalEvent.Held))]
[JsonSerializable(typeof(ApprovalEvent.HoldChanged))]
[JsonSerializable(typeof(ApprovalEvent.Reopened))]
[JsonSerializable(typeof(ApprovalEvent.Exempted))]
[JsonSerializable(typeof(ApprovalEvent.Started))]
[JsonSerializable(typeof(ApprovalEvent.RunReleased))]
[JsonSerializable(typeof(StartGroup))]
public sealed partial class DomainJson : JsonSerializerContext
{
    /// <summary>Escapes only what JSON requires, because the text is stored and hashed, and is never put into HTML as it is.</summary>
    public static DomainJson Compact => Holder.Instance;

    // In its own class, because the order of static initialisers across the generated parts is not defined.
    private static class Holder
    {
        public static readonly DomainJson Instance = new(new JsonSerializerOptions(Default.Options!) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }
}
