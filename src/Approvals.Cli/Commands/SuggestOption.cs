using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Client;

namespace Approvals.Cli.Commands;

/// <summary>The <c>--suggest</c> option of <c>approvals reject</c>.</summary>
internal sealed class SuggestOption
{
    public SuggestOption() => Option.HelpName = "POINTER=VALUE";

    public Option<IReadOnlyDictionary<string, string>?> Option { get; } = Pairs.Option(
        "--suggest", "Suggest a new value for the context, such as /amount=200. Implies --request-changes. Can be repeated.");

    /// <summary>Gives each value the JSON type of the value that it replaces.</summary>
    /// <returns>Null if the option is absent.</returns>
    /// <exception cref="UsageException">The context has no such value, or the text is not of its type.</exception>
    public async Task<JsonElement?> ReadAsync(ParseResult parsed, Guid id, ApprovalsClient client, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(Option) is not { Count: > 0 } given)
            return null;
        var approval = await client.GetAsync(id, cancellationToken);
        var values = new JsonObject();
        foreach (var (pointer, text) in given)
            values[pointer] = Convert(pointer, text, Find(approval.Context, pointer));
        return JsonElement.Parse(values.ToJsonString());
    }

    private static JsonValue? Convert(string pointer, string text, JsonElement current) => current.ValueKind switch
    {
        JsonValueKind.String => JsonValue.Create(text),
        JsonValueKind.Number => NumberIn(text) ?? throw new UsageException($"'{pointer}' must be a number, such as 12.5."),
        JsonValueKind.True or JsonValueKind.False =>
            bool.TryParse(text, out var flag) ? JsonValue.Create(flag) : throw new UsageException($"'{pointer}' must be true or false."),
        _ => throw new UsageException(
            $"The context has no string, number or Boolean at '{pointer}'. Use a JSON Pointer, such as /toolCall/arguments/amount."),
    };

    /// <summary>Keeps the digits as they were typed, because a conversion could round them.</summary>
    private static JsonValue? NumberIn(string text)
    {
        try
        {
            var value = JsonElement.Parse(text);
            return value.ValueKind == JsonValueKind.Number ? JsonValue.Create(value) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <returns>An undefined element if there is no such value.</returns>
    private static JsonElement Find(JsonElement context, string pointer) =>
        pointer.StartsWith('/') ? pointer.Split('/').Skip(1).Aggregate(context, Step) : default;

    private static JsonElement Step(JsonElement parent, string token)
    {
        var name = token.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal);
        if (parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var member))
            return member;
        if (parent.ValueKind == JsonValueKind.Array && int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
            return parent.EnumerateArray().ElementAtOrDefault(index);
        return default;
    }
}
