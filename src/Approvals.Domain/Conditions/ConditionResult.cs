using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Conditions;

/// <summary>The result of one leaf of the expression.</summary>
/// <param name="Path">Null for a comparison of a <see cref="Claim"/> or <see cref="Fact"/>.</param>
/// <param name="Value">The operand.</param>
/// <param name="Actual">The value at the path; null if there is none, and if it is longer than 1 KiB: the context has it too.</param>
public sealed record ConditionResult(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Path, string Op, RawJson? Value, RawJson? Actual)
{
    /// <summary>The pointer of the compared claim; null for a value of the context.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Claim { get; init; }

    /// <summary>The pointer of the compared fact; null for any other value.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Fact { get; init; }

    /// <summary>The date or timestamp that a <see cref="RelativeTime"/> meant; null for any other operand.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Resolved { get; init; }

    /// <summary>True if the claim was not compared, because outsiders can start the run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Untrusted { get; init; }

    /// <summary>True if the leaf is unknown because a plan masks or omits the value.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Masked { get; init; }

    public required bool Held { get; init; }

    /// <summary>
    /// True if the leaf cannot be judged. It is a member of its own, because nodes of the version before read <see cref="Held"/> as true or false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Unknown { get; init; }

    /// <summary>For <c>some</c> and <c>every</c>: the index of the first list entry that determined the result; null if no single entry did.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Entry { get; init; }

    /// <summary>The results of <c>where</c> for <see cref="Entry"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ConditionResult>? Findings { get; init; }
}
