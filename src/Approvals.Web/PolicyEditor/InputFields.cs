using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Facts.Summary;
using Approvals.Web.Components;
using Approvals.Web.NamedPolicies;

namespace Approvals.Web.PolicyEditor;

/// <summary>The definition of one field of a policy's request form, as typed.</summary>
/// <param name="Original">The definition before the edit. It supplies every value that the operator has not changed.</param>
public sealed record InputFields(InputSpec Original)
{
    private const string DefaultType = "string";

    public static InputFields Empty { get; } = Of(new InputSpec(null));

    public required string Name { get; init; }

    public required string Label { get; init; }

    public required string Type { get; init; }

    public required string Pattern { get; init; }

    public required string Currency { get; init; }

    /// <summary>One choice per line.</summary>
    public required string Choices { get; init; }

    public required string Default { get; init; }

    public required bool IsRequired { get; init; }

    public static InputFields Of(InputSpec input) => new(input)
    {
        Name = TypedValues.Shown(input.Name),
        Label = TypedValues.Shown(input.Label),
        Type = input.Type is not null && EnumParser.FieldTypes.ContainsKey(input.Type) ? input.Type : DefaultType,
        Pattern = TypedValues.Shown(input.Pattern),
        Currency = TypedValues.Shown(input.Currency),
        Choices = LinesOf(input.Choices),
        Default = TypedValues.Shown(input.Default),
        IsRequired = input.Required == true,
    };

    public static InputFields Read(IFormCollection form, int index) =>
        new(PolicyJson.ReadPart<InputSpec>(form.Typed($"original-field-{index}")) ?? Empty.Original)
        {
            Name = form.Typed($"field-name-{index}"),
            Label = form.Typed($"field-label-{index}"),
            Type = form.Typed($"field-type-{index}"),
            Pattern = form.Typed($"field-pattern-{index}"),
            Currency = form.Typed($"field-currency-{index}"),
            Choices = form.Typed($"field-choices-{index}"),
            Default = form.Typed($"field-default-{index}"),
            IsRequired = form.ContainsKey($"field-required-{index}"),
        };

    /// <summary>The page hides the pattern, currency and choices for types that have none, so those types ignore them.</summary>
    public InputSpec ToSpec() => Original with
    {
        Name = TypedValues.Text(Name, Original.Name),
        Label = TypedValues.Text(Label, Original.Label),
        Type = Type == DefaultType && Original.Type is null ? null : Type,
        Pattern = Type == DefaultType ? TypedValues.Text(Pattern, Original.Pattern) : null,
        Currency = Type == "money" ? TypedValues.Text(Currency, Original.Currency) : null,
        Choices = ChoicesOf(Type == "choice" ? Choices : ""),
        Default = TypedValues.Text(Default, Original.Default),
        Required = TypedValues.Flag(IsRequired, Original.Required),
    };

    /// <returns>Null if the field is incomplete or invalid.</returns>
    public Sentence? Describe() => PolicyValidator.FormFieldOf(ToSpec()) is { } input ? PolicyText.FormField(input) : null;

    private IReadOnlyList<string?>? ChoicesOf(string typed)
    {
        if (typed == LinesOf(Original.Choices))
            return Original.Choices;
        return typed.Length == 0 ? null : typed.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    private static string LinesOf(IReadOnlyList<string?>? choices) => string.Join('\n', choices ?? []).Trim();
}
