using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Channels.Formatting;
using Approvals.Domain.Agreement;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Slack;

/// <summary>
/// The inputs of a request as fields of a dialog, which begin with their defaults. A field and a choice are named by their numbers, because Slack limits the
/// length of names.
/// </summary>
internal static class SlackInputs
{
    private const string Prefix = "input.";
    private const string Action = "value";

    private const int MaxText = 3000;
    private const int MaxLabel = 1900;

    /// <summary>Slack's limit for the text of a choice.</summary>
    private const int MaxChoice = 75;

    /// <summary>Leaves room in the 3,000 characters of a section and of a dialog's metadata.</summary>
    private const int MaxEarlierValues = 2500;

    /// <summary>False if a dialog cannot show a default, a choice or an earlier approver's value in full.</summary>
    public static bool Fit(VoteForm form) =>
        form.Fields.All(input => input.Default is not { Length: > MaxText })
        && form.Fields.SelectMany(input => input.Choices ?? []).All(choice => SlackText.Of(choice, MaxChoice) == SlackText.Of(choice, MaxText))
        && form.Fixed is not { Text.Length: > MaxEarlierValues }
        && EarlierValuesOf(form).Length <= MaxEarlierValues;

    public static string BlockOf(int number) => Prefix + number.ToString(CultureInfo.InvariantCulture);

    /// <param name="typed">The answers of a submitted dialog, which replace the defaults; null for a new dialog.</param>
    public static IEnumerable<JsonNode> Blocks(
        IReadOnlyList<InputDefinition> inputs, VoteForm form, IReadOnlyDictionary<string, string>? typed)
    {
        if (EarlierValuesOf(form) is { Length: > 0 } earlier)
            yield return new JsonObject { ["type"] = "section", ["text"] = SlackDialog.Plain(earlier) };
        foreach (var field in form.Fields)
        {
            var block = BlockOf(inputs.TakeWhile(input => input.Name != field.Name).Count());
            yield return new JsonObject
            {
                ["type"] = "input",
                ["block_id"] = block,
                ["optional"] = !field.Required,
                ["label"] = SlackDialog.Plain(SlackText.Of(field.Label ?? field.Name, MaxLabel)),
                ["element"] = typed is null ? ElementOf(field) : Answered(field, typed.GetValueOrDefault(block)),
            };
        }
    }

    /// <summary>The inputs of a submitted dialog.</summary>
    public static RawJson? Read(ApprovalRequest request, SlackInteraction.ViewSubmission dialog)
    {
        var numbers = request.Inputs.Index().ToDictionary(pair => pair.Item.Name, pair => pair.Index, StringComparer.Ordinal);
        return VoteForm.Read(request, request.Inputs, dialog.Question.FixedInputs, input =>
            dialog.Typed.GetValueOrDefault(BlockOf(numbers[input.Name])) is { } text ? TextOf(input, text) : null);
    }

    /// <summary>What a submitted dialog contains, by the id of the block.</summary>
    /// <param name="values">The member <c>view.state.values</c> of the payload.</param>
    public static IReadOnlyDictionary<string, string> Typed(JsonObject? values) => (values ?? [])
        .Where(block => block.Key.StartsWith(Prefix, StringComparison.Ordinal))
        .Select(block => (block.Key, Value: (block.Value as JsonObject)?[Action] as JsonObject))
        .Select(block => (block.Key, Text: TextIn(block.Value, "value") ?? TextIn(block.Value?["selected_option"], "value") ?? CheckboxIn(block.Value)))
        .Where(block => block.Text is not null)
        .ToDictionary(block => block.Key, block => block.Text!, StringComparer.Ordinal);

    private static string EarlierValuesOf(VoteForm form)
    {
        List<string> lines =
        [
            .. Titled(InputWording.CallHeading, form.CallLines),
            .. Titled(InputWording.FixedHeading, form.FixedLines),
            .. Titled(InputWording.AnswersHeading, form.AnswerLines),
        ];
        if (form.IsForCall)
            lines.Add(InputWording.CallNote);
        return string.Join('\n', lines);
    }

    private static IEnumerable<string> Titled(string heading, IReadOnlyList<string> lines) =>
        lines.Count == 0 ? [] : lines.Select(line => SlackText.Of(line, MaxText)).Prepend(heading + ":");

    private static string? TextOf(InputDefinition input, string typed)
    {
        if (input.Type != InputType.Choice)
            return typed;
        var isIndex = int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out var choice);
        return isIndex ? input.Choices!.ElementAtOrDefault(choice) : null;
    }

    private static string? CheckboxIn(JsonObject? state) => state?["selected_options"] is JsonArray { Count: > 0 } ? "true" : null;

    private static JsonObject Answered(InputDefinition input, string? typed)
    {
        var answer = typed is null ? null : TextOf(input, typed);
        var element = ElementOf(input with { Default = answer });
        // A default never selects Yes or No, but the approver's own answer does.
        if (TypedInputs.NeedsYesOrNo(input) && answer is not null)
            element["initial_option"] = Option(answer == "true" ? "Yes" : "No", answer);
        return element;
    }

    private static JsonObject ElementOf(InputDefinition input)
    {
        if (input.Type is InputType.Text or InputType.Number)
        {
            var field = new JsonObject { ["type"] = "plain_text_input", ["action_id"] = Action, ["max_length"] = MaxText };
            if (!string.IsNullOrEmpty(input.Default))
                field["initial_value"] = input.Default;
            return field;
        }

        if (TypedInputs.NeedsYesOrNo(input))
            return new JsonObject { ["type"] = "radio_buttons", ["action_id"] = Action, ["options"] = new JsonArray(Option("Yes", "true"), Option("No", "false")) };

        if (input.Type == InputType.Boolean)
        {
            var box = new JsonObject { ["type"] = "checkboxes", ["action_id"] = Action, ["options"] = new JsonArray(Option("Yes", "true")) };
            if (input.Default == "true")
                box["initial_options"] = new JsonArray(Option("Yes", "true"));
            return box;
        }

        var options = input.Choices!.Select((choice, number) => Option(SlackText.Of(choice, MaxChoice), number.ToString(CultureInfo.InvariantCulture))).ToList();
        var menu = new JsonObject { ["type"] = "static_select", ["action_id"] = Action };
        if (input.Default is { } chosen && input.Choices!.Index().FirstOrDefault(pair => pair.Item == chosen) is { Item: not null } found)
            menu["initial_option"] = options[found.Index].DeepClone();
        menu["options"] = new JsonArray([.. options]);
        return menu;
    }

    private static JsonObject Option(string text, string value) => new() { ["text"] = SlackDialog.Plain(text), ["value"] = value };

    private static string? TextIn(JsonNode? node, string name) => (node as JsonObject)?[name] is JsonValue value && value.TryGetValue(out string? text) ? text : null;
}
