using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;

namespace Approvals.Web.Components;

/// <summary>What a person filled in with a vote, for people.</summary>
internal static class VoteInputs
{
    /// <summary>One line for each value, with its label; null when nothing was filled in.</summary>
    /// <param name="inputs">The object that came with the vote.</param>
    public static string? Of(IReadOnlyList<InputDefinition> definitions, RawJson? inputs)
    {
        // Somebody may have changed the row in the database.
        if (inputs?.Parse() is not { ValueKind: JsonValueKind.Object } values)
            return null;
        var lines = definitions.Where(definition => values.TryGetProperty(definition.Name, out var value) && value.ValueKind != JsonValueKind.Null)
            .Select(definition => $"{definition.Label ?? definition.Name}: {FactText.Of(values.GetProperty(definition.Name), isOneLine: true).InOneLine}");
        return string.Join('\n', lines) is { Length: > 0 } text ? text : null;
    }
}
