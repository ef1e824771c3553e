using System.Text.Json.Nodes;
using Approvals.Domain.Json;

namespace Approvals.Domain.Inputs;

/// <summary>Reads the fields of a form as the inputs of a vote.</summary>
public static class TypedInputs
{
    /// <summary>
    /// True for a required boolean. Forms offer Yes and No for it and preselect neither, even if it has a default. An optional boolean is a checkbox.
    /// </summary>
    public static bool NeedsYesOrNo(InputDefinition definition) => definition is { Type: InputType.Boolean, Required: true };

    /// <param name="typed">What a field contains; null or empty when it is blank. A checkbox that is not ticked sends nothing, and means false.</param>
    /// <param name="parse">Converts a text to its value. Defaults to <see cref="InputDefinition.ValueOf"/>.</param>
    /// <returns>Null when there is no value.</returns>
    public static RawJson? Read(
        IReadOnlyList<InputDefinition> definitions, Func<InputDefinition, string?> typed,
        Func<InputDefinition, string, JsonNode>? parse = null)
    {
        var values = new JsonObject();
        foreach (var definition in definitions)
        {
            var text = typed(definition);
            if (definition is { Type: InputType.Boolean, Required: false })
                values[definition.Name] = text == "true";
            else if (!string.IsNullOrEmpty(text))
                values[definition.Name] = parse?.Invoke(definition, text) ?? definition.ValueOf(text);
        }

        return values.Count == 0 ? null : new RawJson(values.ToJsonString());
    }
}
