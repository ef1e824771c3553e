using System.Text.Json.Serialization.Metadata;

namespace Approvals.Domain.Audit;

/// <summary>The name of each event type in the journal. A name never changes, because stored events contain it.</summary>
public static class EventTypes
{
    public const string Pseudonymized = "pseudonymized";

    private static readonly (string Name, Type Type, JsonTypeInfo Json)[] All =
    [
        ("requested", typeof(ApprovalEvent.Requested), DomainJson.Compact.Requested),
        ("vote-cast", typeof(ApprovalEvent.VoteCast), DomainJson.Compact.VoteCast),
        ("vote-retracted", typeof(ApprovalEvent.VoteRetracted), DomainJson.Compact.VoteRetracted),
        ("delegated", typeof(ApprovalEvent.Delegated), DomainJson.Compact.Delegated),
        ("delegation-revoked", typeof(ApprovalEvent.DelegationRevoked), DomainJson.Compact.DelegationRevoked),
        ("commented", typeof(ApprovalEvent.Commented), DomainJson.Compact.Commented),
        ("reminded", typeof(ApprovalEvent.Reminded), DomainJson.Compact.Reminded),
        ("stage-opened", typeof(ApprovalEvent.StageOpened), DomainJson.Compact.StageOpened),
        ("escalated", typeof(ApprovalEvent.Escalated), DomainJson.Compact.Escalated),
        ("decided", typeof(ApprovalEvent.Decided), DomainJson.Compact.Decided),
        ("redeemed", typeof(ApprovalEvent.Redeemed), DomainJson.Compact.Redeemed),
        ("revoked", typeof(ApprovalEvent.Revoked), DomainJson.Compact.Revoked),
        ("result-reported", typeof(ApprovalEvent.ResultReported), DomainJson.Compact.ResultReported),
        ("allowance-used", typeof(ApprovalEvent.AllowanceUsed), DomainJson.Compact.AllowanceUsed),
        ("allowance-ended", typeof(ApprovalEvent.AllowanceEnded), DomainJson.Compact.AllowanceEnded),
        ("erased", typeof(ApprovalEvent.Erased), DomainJson.Compact.Erased),
        (Pseudonymized, typeof(ApprovalEvent.Pseudonymized), DomainJson.Compact.Pseudonymized),
        ("held", typeof(ApprovalEvent.Held), DomainJson.Compact.Held),
        ("hold-changed", typeof(ApprovalEvent.HoldChanged), DomainJson.Compact.HoldChanged),
        ("reopened", typeof(ApprovalEvent.Reopened), DomainJson.Compact.Reopened),
        ("exempted", typeof(ApprovalEvent.Exempted), DomainJson.Compact.Exempted),
        ("started", typeof(ApprovalEvent.Started), DomainJson.Compact.Started),
        ("run-released", typeof(ApprovalEvent.RunReleased), DomainJson.Compact.RunReleased),
    ];

    private static readonly Dictionary<Type, string> NamesByType = All.ToDictionary(entry => entry.Type, entry => entry.Name);

    private static readonly Dictionary<string, JsonTypeInfo> JsonByName = All.ToDictionary(entry => entry.Name, entry => entry.Json, StringComparer.Ordinal);

    /// <summary>All names.</summary>
    public static IEnumerable<string> Names => All.Select(entry => entry.Name);

    /// <summary>The name of an event, such as <c>vote-cast</c>.</summary>
    public static string NameOf(ApprovalEvent recorded) => NameOf(recorded.GetType());

    /// <summary>The name of an event type.</summary>
    public static string NameOf(Type type) => NamesByType.GetValueOrDefault(type)!;

    /// <summary>How an event with this name is read and written.</summary>
    /// <exception cref="FormatException">The name is unknown.</exception>
    public static JsonTypeInfo JsonOf(string name) => JsonByName.GetValueOrDefault(name)
        ?? throw new FormatException($"The audit log contains an event of unknown type '{name}'.");
}
