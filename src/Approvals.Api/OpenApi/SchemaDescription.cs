using Approvals.Channels;
using Approvals.Channels.Templates;
using YamlDotNet.RepresentationModel;

namespace Approvals.Api.OpenApi;

/// <summary>
/// What a schema and its fields mean. The OpenAPI document and the manual's tables both use these texts from the Descriptions folder.
/// They are Markdown, with links that are relative to <c>docs/reference</c>.
/// </summary>
public sealed record SchemaDescription(string Text, IReadOnlyList<(string Name, string Text)> Fields)
{
    /// <summary>Reads all descriptions, by the name of their schema.</summary>
    public static IReadOnlyDictionary<string, SchemaDescription> ReadAll() => typeof(SchemaDescription).Assembly.GetManifestResourceNames()
        .Where(resource => resource.StartsWith("descriptions/", StringComparison.Ordinal))
        .SelectMany(ReadFile)
        .ToDictionary(schema => schema.Key.ToString(), schema => Read((YamlMappingNode)schema.Value), StringComparer.Ordinal);

    private static YamlMappingNode ReadFile(string resource)
    {
        using var reader = new StreamReader(typeof(SchemaDescription).Assembly.GetManifestResourceStream(resource)!);
        var yaml = new YamlStream();
        yaml.Load(reader);
        return (YamlMappingNode)yaml.Documents[0].RootNode;
    }

    private static SchemaDescription Read(YamlMappingNode schema)
    {
        var text = schema["description"].ToString();
        if (!schema.Children.TryGetValue("fields", out var fields))
            return new SchemaDescription(text, []);
        return new SchemaDescription(text, [.. ((YamlMappingNode)fields).Select(field => (field.Key.ToString(), TextOf(field.Value)))]);
    }

    private static string TextOf(YamlNode field) => field.ToString()
        .Replace("{channels}", ListOf(ChannelTypes.Names), StringComparison.Ordinal)
        .Replace("{channels with templates}", ListOf(TemplatePart.All.Select(part => part.Channel)), StringComparison.Ordinal);

    private static string ListOf(IEnumerable<string> names) =>
        string.Join(", ", names.Distinct(StringComparer.Ordinal).Select(name => $"`{name}`"));
}
