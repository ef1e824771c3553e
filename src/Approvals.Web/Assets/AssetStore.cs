using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.StaticFiles;

namespace Approvals.Web.Assets;

/// <summary>
/// The style sheet, scripts, fonts and icon, embedded in the assembly. The URL of each file contains a digest of its content, so that
/// browsers may cache the file for ever. Not the framework's static assets, because their import map is a script inside the page, which the
/// Content-Security-Policy forbids, and their addresses depend on the path below which the service is served.
/// </summary>
public sealed class AssetStore
{
    private const string Prefix = "ui/";
    private const string FontPrefix = "fonts/";

    private static readonly FileExtensionContentTypeProvider Types = new();

    private readonly Dictionary<string, string> pathByName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Asset> byPath = new(StringComparer.Ordinal);

    public AssetStore()
    {
        var assembly = typeof(AssetStore).Assembly;
        var sources = assembly.GetManifestResourceNames().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)).ToDictionary(name => name[Prefix.Length..], name =>
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
            return reader.ReadToEnd();
        }, StringComparer.Ordinal);
        // All style sheets are joined into one file, because a page then needs only one request for them. Comments are left out.
        var styles = string.Concat(sources.Where(source => IsStyle(source.Key)).OrderBy(source => source.Key, StringComparer.Ordinal).Select(source => source.Value));
        foreach (var resource in assembly.GetManifestResourceNames().Where(name => name.StartsWith(FontPrefix, StringComparison.Ordinal)))
        {
            var font = resource[FontPrefix.Length..];
            using var stream = assembly.GetManifestResourceStream(resource)!;
            using var reader = new BinaryReader(stream);
            Add(font, new Asset(reader.ReadBytes((int)stream.Length), "font/woff2"));
            styles = WithDigestOf(font, styles);
        }

        Add("app.css", StyleText.Compact(styles));
        foreach (var (name, text) in sources.Where(source => !IsStyle(source.Key)))
            AddAfterImports(name, text, sources);
        Modules = [.. WithImports("app.js", sources).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    /// <summary>
    /// The names of the scripts that every page needs. A page preloads them, because the browser otherwise finds an import only after it
    /// has read the script that imports it.
    /// </summary>
    public IReadOnlyList<string> Modules { get; }

    public IEnumerable<string> Urls => byPath.Keys;

    public string Url(string name) => pathByName[name];

    internal Asset? Find(string path) => byPath.GetValueOrDefault(path);

    /// <summary>
    /// Adds the imports of a script before the script, because the script contains their names with digests. These names are relative to the script,
    /// because the service may be served below a path.
    /// </summary>
    private void AddAfterImports(string name, string text, Dictionary<string, string> sources)
    {
        if (pathByName.ContainsKey(name))
            return;
        foreach (var import in sources.Keys.Where(other => text.Contains($"\"./{other}\"", StringComparison.Ordinal)))
        {
            AddAfterImports(import, sources[import], sources);
            text = WithDigestOf(import, text);
        }

        Add(name, name.EndsWith(".js", StringComparison.Ordinal) ? ScriptText.Compact(text) : text);
    }

    /// <summary>A script and all that it imports, except on demand.</summary>
    private static IEnumerable<string> WithImports(string script, Dictionary<string, string> sources) => sources.Keys
        .Where(name => sources[script].Contains($"from \"./{name}\"", StringComparison.Ordinal))
        .SelectMany(name => WithImports(name, sources))
        .Append(script);

    private string WithDigestOf(string name, string text) =>
        text.Replace($"\"./{name}\"", $"\"./{Path.GetFileName(Url(name))}\"", StringComparison.Ordinal);

    private void Add(string name, string text) =>
        Add(name, new Asset(Encoding.UTF8.GetBytes(text), Types.Mappings[Path.GetExtension(name)] + "; charset=utf-8"));

    private void Add(string name, Asset asset)
    {
        var digest = Convert.ToHexStringLower(SHA256.HashData(asset.Content))[..12];
        var path = $"/assets/{Path.GetFileNameWithoutExtension(name)}.{digest}{Path.GetExtension(name)}";
        pathByName[name] = path;
        byPath[path] = asset;
    }

    private static bool IsStyle(string name) => name.EndsWith(".css", StringComparison.Ordinal);
}
