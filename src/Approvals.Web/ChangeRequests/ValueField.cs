using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Common.Text;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Facts.Suggestions;
using Approvals.Web.Components;

namespace Approvals.Web.ChangeRequests;

/// <summary>The form field in which an approver can edit one value.</summary>
/// <param name="Name">The name and ID of its control.</param>
public sealed record ValueField(string Name, EditableValue Current)
{
    /// <summary>The request's value, as a control shows it.</summary>
    public string Original { get; } =
        Current.Value.ValueKind == JsonValueKind.String ? WithLineFeeds(Current.Value.GetString()!) : Current.Value.GetRawText();

    /// <summary>The value's field in the policy's form, whose rules a suggestion must meet. Null if it has none.</summary>
    public InputDefinition? Input { get; init; }

    /// <summary>The content of the control.</summary>
    public string Text { get => field ?? Original; private init; }

    /// <summary>The chosen reading of an ambiguous number.</summary>
    public string? Meaning { get; private init; }

    public string MeaningName => Name + "-meaning";

    public bool IsNumber => Current.Value.ValueKind == JsonValueKind.Number;

    public bool IsBoolean => Current.Value.ValueKind is JsonValueKind.True or JsonValueKind.False;

    public bool IsTouched => Text != Original;

    /// <summary>False if a control would hide a character of the value, or a browser would change one.</summary>
    public bool FitsControl =>
        !HiddenCharacters.Any(Original) && !Original.Any(letter => char.IsControl(letter) && letter is not ('\n' or '\t'));

    /// <summary>The JSON numbers that an edited number can mean.</summary>
    public IReadOnlyList<string> Readings => IsNumber && IsTouched ? TypedNumber.Read(Text, Current.Field?.Currency).Readings : [];

    public string? Error
    {
        get
        {
            if (!IsTouched)
                return null;
            if (Parse() is { } value)
                return ErrorIn(value);
            if (IsBoolean)
                return "Choose Yes or No.";
            return Readings.Count > 1 ? NumberQuestion.Error : "Enter a number, such as 1249.50.";
        }
    }

    /// <summary>The new value. Null if the text is invalid, or means the request's value.</summary>
    public JsonNode? Suggestion
    {
        get
        {
            var value = IsTouched ? Parse() : null;
            return value is null || JsonElement.DeepEquals(JsonElement.Parse(value.ToJsonString()), Current.Value) ? null : value;
        }
    }

    /// <summary>The field with what was typed into it. A field that the form did not send is unchanged.</summary>
    public ValueField Read(IFormCollection form) =>
        form.TryGetValue(Name, out var typed) ? this with { Text = WithLineFeeds(typed.ToString()), Meaning = form[MeaningName] } : this;

    /// <summary>Browsers send every line break as CR LF, whatever the value had.</summary>
    private static string WithLineFeeds(string text) => text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');

    private string? ErrorIn(JsonNode value)
    {
        if (Input is null)
            return null;
        var values = new RawJson(new JsonObject { [Input.Name] = value }.ToJsonString());
        return InputValidator.Validate([Input], values, complete: true).Values.FirstOrDefault()?[0];
    }

    private JsonNode? Parse()
    {
        if (IsBoolean)
            return bool.TryParse(Text, out var answer) ? JsonValue.Create(answer) : null;
        if (IsNumber)
        {
            var number = Readings is [var only] ? only : Readings.FirstOrDefault(reading => reading == Meaning);
            return number is null ? null : JsonNode.Parse(number);
        }

        var hadCarriageReturns = Current.Value.GetString()!.Contains("\r\n", StringComparison.Ordinal);
        return JsonValue.Create(hadCarriageReturns ? Text.Replace("\n", "\r\n", StringComparison.Ordinal) : Text);
    }
}
