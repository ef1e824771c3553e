using System.Text;
using Approvals.Cli.Yaml;
using Approvals.Common.Text;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Approvals.Cli.Secrets;

/// <summary>Masks the values of the Kubernetes Secrets in a YAML or JSON file. The keys stay visible.</summary>
internal static class KubernetesSecrets
{
    /// <summary>kubectl copies the whole object, including its data, into this annotation.</summary>
    private const string LastApplied = "kubectl.kubernetes.io/last-applied-configuration";

    /// <summary>Masks captured JSON, including the manifests in its strings.</summary>
    public static CapturedValues AddTo(CapturedSecrets secrets) =>
        new(secrets) { MaskManifests = (text, isCode, maskRest) => Mask(text, isCode, secrets.Marker, maskRest) };

    /// <param name="isCode">A script can be valid YAML, so only values that cannot be commands are masked in it.</param>
    /// <param name="markerOf">Returns the marker for a name and a value.</param>
    /// <param name="maskRest">Masks the text between the values.</param>
    /// <exception cref="UnmaskableSecretException">A value could be code.</exception>
    public static string Mask(string text, bool isCode, Func<string, string, string> markerOf, Func<string, string> maskRest)
    {
        var masked = new StringBuilder();
        var next = 0;
        foreach (var (value, hasAnchor) in ValuesIn(text).OrderBy(found => found.Value.Start.Index))
        {
            var start = (int)value.Start.Index;
            var source = text[start..Math.Min((int)value.End.Index, text.Length)].TrimEnd();
            // An alias can use the same text as a command.
            var couldBeCode = hasAnchor || (isCode && !NamedSecrets.IsInert(source.Trim('"', '\'')));
            if (start < next || (couldBeCode && IsPlaceholder(value.Value!)))
                continue;
            if (couldBeCode)
                throw new UnmaskableSecretException(
                    $"The value of the Kubernetes Secret in line {value.Start.Line} cannot be masked, because it could be code. "
                    + "Encode it with Base64 under data, without an anchor.");
            masked.Append(maskRest(text[next..start])).Append('"').Append(markerOf("Secret", value.Value!)).Append('"');
            next = start + source.Length;
        }

        return masked.Append(maskRest(text[next..])).ToString();
    }

    private static bool IsPlaceholder(string value) =>
        NamedSecrets.IsTemplate(value) || NamedSecrets.IsReference(value) || value is ['<', .., '>'];

    private static List<(YamlScalarNode Value, bool HasAnchor)> ValuesIn(string text)
    {
        if (!text.Contains("Secret", StringComparison.Ordinal))
            return [];
        using var reader = new StringReader(text);
        var stream = new YamlStream();
        try
        {
            YamlLimits.Check(text);
            stream.Load(reader);
        }
        catch (Exception fault) when (fault is YamlException or InvalidOperationException or ArgumentException)
        {
            return [];
        }

        var values = stream.Documents.SelectMany(document => ValuesOf(new Place(document.RootNode, IsInAnchor: false)));
        return
        [
            .. values.Where(place => place.Node is YamlScalarNode { Value.Length: > 0 })
                .Select(place => ((YamlScalarNode)place.Node!, place.HasAnchor)),
        ];
    }

    private static IEnumerable<Place> ValuesOf(Place manifest)
    {
        var items = manifest.Member("items");
        if (items.Node is YamlSequenceNode)
            return items.Children().SelectMany(ValuesOf);
        if (manifest.Member("kind").Node is not YamlScalarNode { Value: "Secret" } || manifest.Member("apiVersion").Node is null)
            return [];
        var copy = manifest.Member("metadata").Member("annotations").Member(LastApplied);
        return [.. manifest.Member("data").Children(), .. manifest.Member("stringData").Children(), copy];
    }

    /// <param name="Node">Null for a missing member.</param>
    /// <param name="IsInAnchor">True if a node around this one has an anchor.</param>
    private readonly record struct Place(YamlNode? Node, bool IsInAnchor)
    {
        public bool HasAnchor => IsInAnchor || Node is { Anchor.IsEmpty: false };

        public Place Member(string key)
        {
            YamlNode? value = null;
            (Node as YamlMappingNode)?.Children.TryGetValue(new YamlScalarNode(key), out value);
            return new Place(value, HasAnchor);
        }

        public IEnumerable<Place> Children()
        {
            var hasAnchor = HasAnchor;
            var children = (Node as YamlMappingNode)?.Children.Values ?? (Node as YamlSequenceNode)?.Children ?? [];
            return children.Select(child => new Place(child, hasAnchor));
        }
    }
}
