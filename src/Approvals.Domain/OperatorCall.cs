using System.Text.Json.Serialization;

namespace Approvals.Domain;

/// <summary>Marks an operator's override, replacement or erasure, so that it can be logged from its event.</summary>
public sealed record OperatorCall
{
    /// <summary>The API key that the operator used, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? KeyId { get; init; }

    /// <summary>The administration request that permitted the call. Null if two-person administration is off.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? ApprovalId { get; init; }
}
