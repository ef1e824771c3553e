using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Requests;

/// <summary>Marks a request that the server created for a protected call of two-person administration. No draft can set it.</summary>
/// <param name="Digest">Identifies the exact change that the approval permits.</param>
public sealed record AdministrationMark(string Digest)
{
    /// <summary>The call that applies the change. Null after an erasure, and in a request of version 0.3.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Call { get; init; }

    /// <summary>The pending request that the change overrides, or whose approver it replaces.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Target { get; init; }
}
