using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;

namespace Approvals.Channels.Slack;

/// <summary>
/// The inputs of a request as fields of a dialog, which begin with their defaults. A field and a choice are named by their numbers, because Slack limits the
/// length of names.
/// </summary>
internal static class SlackInputs
{
    private const string Prefix = "input.";
    private const string Action = "value";

    /// <summary>The states of a checkbox in <see cref="Typed"/>. They differ from the values of radio buttons, because a checkbox has a state even if nobody chose it.</summary>
    private const string Ticked = "ticked", Unticked = "unticked";

    private const int MaxText = 3000;
    private const int MaxLabel = 1900;

    /// <summary>Slack's limit for the text of a choice.</summary>
    private const int MaxChoice = 75;

    /// <summary>False if a field of Slack cannot hold a default.</summary>
    public static bool Fit(IReadOnlyList<InputDefinition> inputs) => inputs.All(input => input.Default is not { Length: > MaxText });

    public static string BlockOf(int number) => Prefix + number.ToString(CultureInfo.InvariantCulture);

    public static IEnumerable<JsonNode> Blocks(IReadOnlyList<InputDefinition> inputs) => inputs.Select((input, number) => new JsonObject
    {
        ["type"] = "input",
        ["block_id"] = BlockOf(number),
        ["optional"] = !input.Required,
        ["label"] = SlackDialog.Plain(SlackText.Of(input.Label ?? input.Name, MaxLabel)),
        ["element"] = ElementOf(input),
    });

    /// <param name="typed">What the person filled in, by the id of the block.</param>
    public static RawJson? Read(IReadOnlyList<InputDefinition> inputs, IReadOnlyDictionary<string, string> typed)
    {
        var numbers = inputs.Index().ToDictionary(pair => pair.Item.Name, pair => pair.Index, StringComparer.Ordinal);
        return TypedInputs.Read(inputs, input => typed.GetValueOrDefault(BlockOf(numbers[input.Name])) is not { } text ? null
            : input.Type == InputType.Boolean ? BooleanOf(input, text)
            : input.Type != InputType.Choice ? text
            : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var choice) ? input.Choices!.ElementAtOrDefault(choice) : null);
    }

    /// <summary>
    /// True if the dialog has a checkbox for a required boolean, so that the approver cannot choose No. A node of an older version opened such a dialog.
    /// </summary>
    public static bool IsOutdated(InputDefinition input, string? typed) => TypedInputs.NeedsYesOrNo(input) && typed is Ticked or Unticked;

    /// <summary>What a submitted dialog contains, by the id of the block.</summary>
    /// <param name="values">The member <c>view.state.values</c> of the payload.</param>
    public static IReadOnlyDictionary<string, string> Typed(JsonObject? values) => (values ?? [])
        .Where(block => block.Key.StartsWith(Prefix, StringComparison.Ordinal))
        .Select(block => (block.Key, Value: (block.Value as JsonObject)?[Action] as JsonObject))
        .Select(block => (block.Key, Text: TextIn(block.Value, "value") ?? TextIn(block.Value?["selected_option"], "value") ?? CheckboxIn(block.Value)))
        .Where(block => block.Text is not null)
        .ToDictionary(block => block.Key, block => block.Text!, StringComparer.Ordinal);

    private static string? CheckboxIn(JsonObject? state) => state?["selected_options"] is JsonArray ticked ? (ticked.Count > 0 ? Ticked : Unticked) : null;

    /// <summary>The checkbox of an outdated dialog answers a required boolean only if the approver ticked it.</summary>
    private static string? BooleanOf(InputDefinition input, string typed) => typed switch
    {
        Ticked => input is { Required: true, Default: "true" } ? null : "true",
        Unticked => null,
        _ => typed,
    };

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
