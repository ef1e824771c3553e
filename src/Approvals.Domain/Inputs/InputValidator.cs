using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Json;

namespace Approvals.Domain.Inputs;

/// <summary>Checks the inputs of a vote against the definitions of the request.</summary>
public static class InputValidator
{
    /// <summary>The longest string, in UTF-16 characters.</summary>
    public const int MaxTextLength = 4000;

    /// <summary>Finds the errors in the inputs.</summary>
    /// <param name="values">A JSON object; null counts as an empty one.</param>
    /// <param name="complete">True for an approval, which needs the required inputs.</param>
    /// <returns>Messages by field, such as <c>inputs.NAME</c>; empty if there is no error.</returns>
    public static IReadOnlyDictionary<string, string[]> Validate(IReadOnlyList<InputDefinition> definitions, RawJson? values, bool complete)
    {
        var given = (values ?? RawJson.EmptyObject).Parse();
        var errors = ValidateMembers("inputs", definitions, given, complete);
        if (given.ValueKind != JsonValueKind.Object)
            return errors;
        foreach (var member in given.EnumerateObject().Where(member => definitions.All(definition => definition.Name != member.Name)))
            errors["inputs." + member.Name] = ["This request does not define this input."];
        return errors;
    }

    /// <summary>Finds the errors in the defined members of an object, and ignores its other members.</summary>
    /// <param name="field">The name of the object in the messages.</param>
    internal static Dictionary<string, string[]> ValidateMembers(
        string field, IReadOnlyList<InputDefinition> definitions, JsonElement given, bool complete)
    {
        if (given.ValueKind != JsonValueKind.Object)
            return new(StringComparer.Ordinal) { [field] = ["Must be an object."] };
        var errors = new Dictionary<string, string[]>(StringComparer.Ordinal);
        var patterns = new PatternBudget();
        foreach (var definition in definitions)
        {
            var present = given.TryGetProperty(definition.Name, out var value) && value.ValueKind != JsonValueKind.Null;
            var error = present ? ErrorIn(definition, value, complete, patterns) : complete && definition.Required ? "This input is required." : null;
            if (error is not null)
                errors[$"{field}.{definition.Name}"] = [error];
        }

        return errors;
    }

    private static string? ErrorIn(InputDefinition definition, JsonElement value, bool complete, PatternBudget patterns) => definition.Type switch
    {
        InputType.Number => value.ValueKind == JsonValueKind.Number ? null : "Must be a number, such as 12.5.",
        InputType.Money => value.ValueKind == JsonValueKind.Number ? null : $"Must be an amount in {definition.Currency}, such as 1249.50.",
        InputType.Date => ValueFormats.Day(value) is null ? "Must be a date in the format YYYY-MM-DD." : null,
        InputType.Link when !ValueFormats.IsUrl(value.AsString() ?? "") => "Must be a URL that starts with https:// or http://.",
        InputType.Boolean => value.ValueKind is JsonValueKind.True or JsonValueKind.False ? null : "Must be true or false.",
        InputType.Choice => value.ValueKind == JsonValueKind.String && definition.Choices!.Contains(value.GetString())
            ? null
            : $"Must be one of: {string.Join(", ", definition.Choices!)}.",
        _ => ErrorInText(definition, value, complete, patterns),
    };

    private static string? ErrorInText(InputDefinition definition, JsonElement value, bool complete, PatternBudget patterns)
    {
        if (value.ValueKind != JsonValueKind.String)
            return "Must be a string.";
        var text = value.GetString()!;
        // A form sends an empty string for a blank field, and a rejection may leave required fields blank.
        if (definition.Required && !HiddenCharacters.HasVisible(text))
            return complete ? "This input is required." : null;
        if (text.Length > MaxTextLength || text.Any(char.IsControl))
            return $"Must be a single line of at most {MaxTextLength} characters.";
        try
        {
            return definition.Pattern is { } pattern && !patterns.IsMatch(pattern, text) ? $"Must match the pattern {pattern}." : null;
        }
        catch (RegexMatchTimeoutException)
        {
            return $"Matching this value against {definition.Pattern} timed out. Enter a shorter value.";
        }
    }
}
