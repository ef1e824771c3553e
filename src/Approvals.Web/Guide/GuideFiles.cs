using System.Reflection;
using System.Security.Cryptography;

namespace Approvals.Web.Guide;

/// <summary>
/// The files of the documentation, which the build embeds into the assembly. Their paths are those in the repository, such as <c>docs/reference/api.md</c>.
/// </summary>
internal static class GuideFiles
{
    private const string Prefix = "guide/";

    private static readonly Assembly Assembly = typeof(GuideFiles).Assembly;

    /// <summary>The names of the resources by path. Where the build ran on Windows they have backslashes in them.</summary>
    private static readonly Dictionary<string, string> Resources = Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)).ToDictionary(name => name[Prefix.Length..].Replace('\\', '/'), StringComparer.Ordinal);

    /// <summary>The pictures by the last part of their addresses, which has a digest of the content, so that browsers may cache them for ever.</summary>
    private static readonly Lazy<Dictionary<string, string>> Pictures = new(() => Resources.Keys.Where(IsPicture).ToDictionary(NameWithDigest, StringComparer.Ordinal));

    private static readonly Lazy<Dictionary<string, string>> PictureNames = new(() => Pictures.Value.ToDictionary(picture => picture.Value, picture => picture.Key, StringComparer.Ordinal));

    /// <summary>The paths of the Markdown files, in alphabetical order.</summary>
    public static IEnumerable<string> Documents => Resources.Keys.Where(IsDocument).Order(StringComparer.Ordinal);

    /// <summary>The paths of the other text files that documents link to.</summary>
    public static IEnumerable<string> Examples => Resources.Keys.Where(path => !IsDocument(path) && !IsPicture(path));

    public static string Read(string path)
    {
        using var reader = new StreamReader(Open(path));
        return reader.ReadToEnd();
    }

    /// <summary>The last part of the address of a picture; null when there is no such picture.</summary>
    public static string? PictureName(string path) => PictureNames.Value.GetValueOrDefault(path);

    /// <summary>Opens the picture with this last part of an address; null when there is none.</summary>
    public static Stream? OpenPicture(string name) => Pictures.Value.TryGetValue(name, out var path) ? Open(path) : null;

    public static Stream Open(string path) => Assembly.GetManifestResourceStream(Resources[path])!;

    private static bool IsDocument(string path) => path.EndsWith(".md", StringComparison.Ordinal);

    private static bool IsPicture(string path) => path.EndsWith(".png", StringComparison.Ordinal) || path.EndsWith(".svg", StringComparison.Ordinal);

    private static string NameWithDigest(string path)
    {
        using var stream = Open(path);
        return $"{Path.GetFileNameWithoutExtension(path)}.{Convert.ToHexStringLower(SHA256.HashData(stream))[..12]}{Path.GetExtension(path)}";
    }
}
