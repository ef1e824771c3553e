using System.Text.Json;

namespace Approvals.Domain.Context;

/// <summary>The value at one place of a context, and the value at the same place of an earlier context.</summary>
/// <param name="Pointer">The place as a JSON Pointer (RFC 6901).</param>
/// <param name="Name">The place for people, such as <c>spec.ports[0].name</c>; see <see cref="FactName"/>.</param>
public sealed record Fact(string Pointer, string Name, FactChange Change)
{
    /// <summary>Null if the value was removed.</summary>
    public JsonElement? Now { get; init; }

    /// <summary>Null if the value is new or has not changed, and if there is no earlier context.</summary>
    public JsonElement? Before { get; init; }

    /// <summary>The form field of <see cref="Now"/>; null if there is none.</summary>
    public FieldFormat? Field { get; init; }

    /// <summary>The form field of <see cref="Before"/>, from the earlier request; null if there is none.</summary>
    public FieldFormat? FieldBefore { get; init; }

    /// <summary>True if the value was changed, added or removed.</summary>
    public bool IsChanged => Change != FactChange.None;

    /// <summary>The present value; if it was removed, the earlier one.</summary>
    public JsonElement Value => Now ?? Before!.Value;
}
