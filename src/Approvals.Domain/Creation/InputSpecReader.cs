using System.Text.Json.Nodes;
using Approvals.Domain.Conditions;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Reads the definitions of the values that people fill in when they vote or create a request.</summary>
internal static class InputSpecReader
{
    public const int MaxInputs = 50;
    public const int MaxChoices = 100;

    public static IReadOnlyList<InputDefinition> Read(ValidationErrors errors, IReadOnlyList<InputSpec?> drafts) =>
        Read(errors, drafts, "inputs", EnumParser.InputTypes);

    public static IReadOnlyList<InputDefinition> ReadForm(ValidationErrors errors, IReadOnlyList<InputSpec?> drafts) =>
        Read(errors, drafts, "form", EnumParser.FieldTypes);

    private static IReadOnlyList<InputDefinition> Read(
        ValidationErrors errors, IReadOnlyList<InputSpec?> drafts, string field, IReadOnlyDictionary<string, InputType> types)
    {
        errors.Add(field, $"Must have at most {MaxInputs} inputs.", when: drafts.Count > MaxInputs);
        var names = new HashSet<string>(StringComparer.Ordinal);
        return [.. drafts.Take(MaxInputs).Select((spec, i) => Read(errors, $"{field}[{i}]", spec ?? new InputSpec(null), names, types))];
    }

    private static InputDefinition Read(
        ValidationErrors errors, string field, InputSpec spec, HashSet<string> names, IReadOnlyDictionary<string, InputType> types)
    {
        errors.Add(field + ".name", "A name is required.", when: spec.Name is null);
        TextRules.OneLine(errors, field + ".name", spec.Name, TextRules.MaxId);
        TextRules.OneLine(errors, field + ".label", spec.Label, TextRules.MaxId);
        errors.Add(field + ".name", "Input names must be unique.", when: spec.Name is { } name && !names.Add(name));
        var type = EnumParser.Read(errors, field + ".type", spec.Type, types, InputType.Text);
        CheckPattern(errors, field + ".pattern", spec.Pattern, type);
        CheckChoices(errors, field + ".choices", spec.Choices, type);
        CheckCurrency(errors, field + ".currency", spec.Currency, type);
        var definition = new InputDefinition
        {
            Name = spec.Name ?? "",
            Label = spec.Label,
            Type = type,
            Pattern = spec.Pattern,
            Choices = spec.Choices is null ? null : [.. spec.Choices.Select(choice => choice ?? "")],
            Currency = spec.Currency,
            Required = spec.Required ?? false,
            Default = spec.Default,
        };
        TextRules.OneLine(errors, field + ".default", spec.Default, InputValidator.MaxTextLength);
        CheckDefault(errors, field + ".default", definition);
        return definition;
    }

    /// <summary>A default is judged like the value of a vote, so that nobody gets a form that is refused as it is.</summary>
    private static void CheckDefault(ValidationErrors errors, string field, InputDefinition definition)
    {
        // Without a valid pattern or choices there is nothing to judge it by, and these have an error already.
        if (definition.Default is not { } text || errors.Any)
            return;
        var values = new JsonObject { [definition.Name] = definition.ValueOf(text) };
        foreach (var error in InputValidator.Validate([definition], new RawJson(values.ToJsonString()), complete: true).Values)
            errors.Add(field, error[0], when: true);
    }

    private static void CheckCurrency(ValidationErrors errors, string field, string? currency, InputType type)
    {
        errors.Add(field, "Allowed only when type is money.", when: currency is not null && type != InputType.Money);
        errors.Add(field, "A money field needs a currency, such as EUR.", when: currency is null && type == InputType.Money);
        errors.Add(field, "Must not contain digits.", when: currency?.Any(char.IsDigit) == true);
        TextRules.OneLine(errors, field, currency, TextRules.MaxCurrency);
    }

    private static void CheckPattern(ValidationErrors errors, string field, string? pattern, InputType type)
    {
        if (pattern is null)
            return;
        errors.Add(field, "Allowed only when type is string.", when: type != InputType.Text);
        if (SafePattern.FindError(pattern) is { } error)
            errors.Add(field, $"Must be a valid regular expression. {error}");
    }

    private static void CheckChoices(ValidationErrors errors, string field, IReadOnlyList<string?>? choices, InputType type)
    {
        if (type != InputType.Choice)
        {
            errors.Add(field, "Allowed only when type is choice.", when: choices is { Count: > 0 });
            return;
        }

        errors.Add(field, $"Must have between 1 and {MaxChoices} choices.", when: choices is not { Count: > 0 and <= MaxChoices });
        errors.Add(field, "Must not contain duplicates.", when: choices is not null && choices.Distinct(StringComparer.Ordinal).Count() != choices.Count);
        foreach (var choice in (choices ?? []).Take(MaxChoices))
        {
            errors.Add(field, "Each choice must be a string.", when: choice is null);
            TextRules.OneLine(errors, field, choice, TextRules.MaxId);
        }
    }
}
