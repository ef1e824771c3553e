using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Approvals.Channels.Facts;

/// <summary>One or several Kubernetes objects, as JSON or as YAML.</summary>
/// <param name="Yaml">The whole manifest as people write it.</param>
public sealed partial record KubernetesManifest(IReadOnlyList<KubernetesObject> Objects, string Yaml) : Document
{
    private const int MostObjects = 3;

    public override string Format => "Kubernetes manifest";

    public override string Headline => Join([.. Objects.Select(item => item.Text)], MostObjects);

    /// <returns>Null if the value is no manifest.</returns>
    public static KubernetesManifest? Read(JsonElement value)
    {
        if (TextOf(value, "apiVersion") is null || TextOf(value, "kind") is not { } kind)
            return null;
        // "kubectl get" puts several objects into one of the kind List.
        var items = kind == "List" && value.TryGetProperty("items", out var list) && list.ValueKind == JsonValueKind.Array ? list.EnumerateArray().ToList() : [value];
        var objects = items.Select(ObjectOf).ToList();
        return objects.Count == 0 || objects.Contains(null) ? null : new KubernetesManifest([.. objects.OfType<KubernetesObject>()], YamlText.Of(value));
    }

    /// <summary>Reads only the lines that the headline needs, because the text itself is shown whole.</summary>
    /// <returns>Null if the text is no manifest.</returns>
    public static KubernetesManifest? Read(string text)
    {
        if (!text.Contains("apiVersion:", StringComparison.Ordinal) || !text.Contains("kind:", StringComparison.Ordinal))
            return null;
        var objects = Separator().Split(text.ReplaceLineEndings("\n")).Where(part => part.Split('\n').Any(line => line.Trim() is [not '#', ..])).Select(ObjectOf).ToList();
        return objects.Count == 0 || objects.Contains(null) ? null : new KubernetesManifest([.. objects.OfType<KubernetesObject>()], text);
    }

    private static KubernetesObject? ObjectOf(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.Object || TextOf(value, "kind") is not { } kind || !value.TryGetProperty("metadata", out var metadata) || metadata.ValueKind != JsonValueKind.Object
            || (TextOf(metadata, "name") ?? TextOf(metadata, "generateName")) is not { } name)
        {
            return null;
        }

        var images = new List<string>();
        int? replicas = null;
        if (value.TryGetProperty("spec", out var spec) && spec.ValueKind == JsonValueKind.Object)
        {
            replicas = spec.TryGetProperty("replicas", out var count) && count.ValueKind == JsonValueKind.Number && count.TryGetInt32(out var number) ? number : null;
            AddImages(images, spec, 0);
        }

        return new KubernetesObject(kind, name) { Namespace = TextOf(metadata, "namespace"), Replicas = replicas, Images = [.. images.Distinct(StringComparer.Ordinal)] };
    }

    /// <summary>Containers stand at another place in each kind of object.</summary>
    private static void AddImages(List<string> images, JsonElement value, int depth)
    {
        foreach (var member in value.EnumerateObject())
        {
            if (member.Name is "containers" or "initContainers" && member.Value.ValueKind == JsonValueKind.Array)
                images.AddRange(member.Value.EnumerateArray().Where(item => item.ValueKind == JsonValueKind.Object).Select(item => TextOf(item, "image")).OfType<string>());
            else if (member.Value.ValueKind == JsonValueKind.Object && depth < 6)
                AddImages(images, member.Value, depth + 1);
        }
    }

    private static KubernetesObject? ObjectOf(string yaml)
    {
        if (!ApiVersion().IsMatch(yaml) || Kind().Match(yaml) is not { Success: true } kind || Metadata().Match(yaml) is not { Success: true } metadata
            || Field(metadata.Value, "name") is not { } name)
        {
            return null;
        }

        var replicas = Replicas().Match(yaml) is { Success: true } found && int.TryParse(found.Groups["count"].Value, NumberStyles.None, CultureInfo.InvariantCulture, out var count) ? count : (int?)null;
        return new KubernetesObject(Unquote(kind.Groups["value"].Value), name)
        {
            Namespace = Field(metadata.Value, "namespace"),
            Replicas = replicas,
            Images = [.. Images().Matches(yaml).Select(image => Unquote(image.Groups["value"].Value)).Distinct(StringComparer.Ordinal)],
        };
    }

    /// <summary>A member of the metadata itself, not of its labels, which are indented further.</summary>
    private static string? Field(string metadata, string name)
    {
        var lines = metadata.Split('\n').Skip(1).Where(line => line.Trim().Length > 0).ToList();
        var indent = lines.Count == 0 ? 0 : lines[0].Length - lines[0].TrimStart().Length;
        var start = new string(' ', indent) + name + ":";
        return lines.Find(line => line.StartsWith(start, StringComparison.Ordinal)) is { } line && Unquote(line[start.Length..].Split(" #")[0].Trim()) is { Length: > 0 } value ? value : null;
    }

    private static string Unquote(string text) => text.Length > 1 && text[0] is '"' or '\'' && text[^1] == text[0] ? text[1..^1] : text;

    private static string? TextOf(JsonElement value, string name) => value.TryGetProperty(name, out var member) && member.ValueKind == JsonValueKind.String ? member.GetString() : null;

    [GeneratedRegex(@"^---([ ].*)?$", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Separator();

    [GeneratedRegex(@"^apiVersion:[ ]*\S", RegexOptions.Multiline, 1000)]
    private static partial Regex ApiVersion();

    [GeneratedRegex(@"^kind:[ ]*(?<value>\S+)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Kind();

    [GeneratedRegex(@"^metadata:[ ]*\n([ ]+.*(\n|$)|[ ]*\n)+", RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking, 1000)]
    private static partial Regex Metadata();

    [GeneratedRegex(@"^[ ]+replicas:[ ]*(?<count>[0-9]{1,6})[ ]*$", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Replicas();

    [GeneratedRegex(@"^[ ]+(-[ ]+)?image:[ ]*(?<value>\S+)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Images();
}
