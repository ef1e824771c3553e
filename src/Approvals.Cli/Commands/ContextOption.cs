using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Errors;
using Approvals.Cli.Output;
using Approvals.Client;

namespace Approvals.Cli.Commands;

/// <summary>
/// The repeatable option <c>--context</c>. Each value is a JSON object, <c>@FILE</c> with a JSON object, or <c>KEY=@FILE</c> with text or
/// a picture.
/// </summary>
internal static class ContextOption
{
    private const string Name = "--context";

    /// <param name="facts">What the facts are for.</param>
    public static Option<string[]> Create(string facts) => new(Name)
    {
        Description = $"{facts}: a JSON object, @FILE with a JSON object, or KEY=@FILE for a text, PNG or JPEG file. "
            + "@- reads standard input. Can be repeated.",
        HelpName = "JSON|KEY=@FILE",
    };

    /// <summary>The file that each value reads, if any.</summary>
    public static IEnumerable<(string Option, string? Path)> Files(IEnumerable<string> values) => values.Select(value => ($"{Name} {value}", Split(value).Path));

    /// <param name="existing">The context of a request file. A JSON object replaces it; <c>KEY=@FILE</c> adds to it.</param>
    /// <param name="pins">Records the files that are read; null if they are not checked later.</param>
    /// <exception cref="UsageException">A value cannot be read, or a key appears twice.</exception>
    public static async Task<JsonElement?> ReadAsync(
        IReadOnlyList<string> values, JsonElement? existing, Terminal terminal, PinnedFiles? pins, CancellationToken cancellationToken)
    {
        if (values.Count == 0)
            return existing;
        var sources = values.Select(Split).ToList();
        var context = new JsonObject();
        if (existing is { ValueKind: not JsonValueKind.Null } initial && sources.TrueForAll(source => source.Key is not null))
            AddMembers(context, initial, "The context in --file");
        foreach (var (value, (key, path)) in values.Zip(sources))
        {
            if (key is not null)
            {
                Add(context, key, await ReadTextOrPictureAsync(path!, terminal, pins, cancellationToken));
                continue;
            }

            var text = path is null ? value : await terminal.ReadAsync(path, pins, cancellationToken);
            AddMembers(context, Parse(text, path), Name);
        }

        return JsonElement.Parse(JsonText.Of(context));
    }

    private static async Task<string> ReadTextOrPictureAsync(
        string path, Terminal terminal, PinnedFiles? pins, CancellationToken cancellationToken)
    {
        PictureInput.CheckSize(path);
        var bytes = await terminal.ReadBytesAsync(path, TextInput.MaxBytes, pins, cancellationToken);
        var name = TextInput.NameOf(path);
        return PictureInput.ToDataUrl(bytes, name) ?? TextInput.Decode(bytes, name);
    }

    private static (string? Key, string? Path) Split(string value) => value.Split('=', 2) switch
    {
        _ when value.StartsWith('@') => (null, value[1..]),
        // A JSON string can contain "=@" too.
        _ when value.TrimStart() is ['{' or '[' or '"', ..] => (null, null),
        [{ Length: > 0 } key, ['@', .. var path]] => (key, path),
        [_, _] => throw new UsageException($"{Name} must be a JSON object, @FILE or KEY=@FILE. To attach a text file, use KEY=@FILE, as in sql=@migration.sql."),
        _ => (null, null),
    };

    private static JsonElement Parse(string json, string? path)
    {
        try
        {
            return JsonElement.Parse(NonFiniteNumbers.Quote(json));
        }
        catch (JsonException fault)
        {
            throw new UsageException($"{Name} is not valid JSON: {ErrorText.Of(fault)}{(path is null ? "" : $" To add it as text, use {Name} KEY=@{path}.")}");
        }
    }

    private static void AddMembers(JsonObject context, JsonElement members, string source)
    {
        if (members.ValueKind != JsonValueKind.Object)
            throw new UsageException($"{source} must be a JSON object, such as {{\"build\": 4711}}.");
        foreach (var member in members.EnumerateObject())
            Add(context, member.Name, JsonNode.Parse(member.Value.GetRawText()));
    }

    private static void Add(JsonObject context, string key, JsonNode? value)
    {
        if (!context.TryAdd(key, value))
            throw new UsageException($"The context key '{key}' was specified more than once. Use a different key for each value.");
    }
}
