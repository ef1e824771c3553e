using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Domain.Inputs;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Agreement;

/// <summary>The inputs that a tool call fixes. The call runs as shown, so no approval may record another value for an argument.</summary>
internal static class CallArguments
{
    public static bool HasCall(ApprovalRequest request) => CallOf(request).HasValue();

    /// <summary>The value of each input that the call fixes. Empty for a request that was created before 0.7.0.</summary>
    public static Dictionary<InputDefinition, JsonElement> FixedIn(ApprovalRequest request) =>
        request.FixesArguments ? Matching(request) : [];

    /// <summary>The number, boolean and choice inputs that have the name and type of an argument, with their values.</summary>
    /// <returns>A JSON null for an argument that is not among the choices, because readers of a decision rely on that list.</returns>
    public static Dictionary<InputDefinition, JsonElement> Matching(ApprovalRequest request)
    {
        var values = new Dictionary<InputDefinition, JsonElement>();
        if (request.Inputs.Count == 0)
            return values;
        var arguments = CallOf(request).Member("arguments");
        foreach (var input in request.Inputs)
        {
            var argument = arguments.Member(input.Name);
            if (!HasTypeOf(input, argument))
                continue;
            var isUnlisted = input.Type == InputType.Choice && input.Choices?.Contains(argument.GetString()) != true;
            values[input] = isUnlisted ? InputValues.Absent : argument;
        }

        return values;
    }

    private static JsonElement CallOf(ApprovalRequest request) => request.Context.Parse().Member("toolCall");

    private static bool HasTypeOf(InputDefinition input, JsonElement argument) => input.Type switch
    {
        InputType.Number => argument.ValueKind == JsonValueKind.Number,
        InputType.Boolean => argument.ValueKind is JsonValueKind.True or JsonValueKind.False,
        InputType.Choice => argument.ValueKind == JsonValueKind.String,
        _ => false,
    };
}
