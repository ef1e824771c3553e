using System.Reflection;
using Approvals.Application;

namespace Approvals.Channels.Templates;

/// <summary>Reads the text of templates. The keys are paths such as <c>email/approval-requested.html.hbs</c>.</summary>
internal static class TemplateSources
{
    private const string Extension = ".hbs";

    /// <summary>The built-in templates, which are resources of the assembly.</summary>
    public static IReadOnlyDictionary<string, string> BuiltIn { get; } = ReadBuiltIn();

    /// <summary>The operator's own templates. They replace built-in ones with the same path.</summary>
    /// <exception cref="IOException">The directory cannot be read.</exception>
    public static IReadOnlyDictionary<string, string> In(string directory)
    {
        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        // We skip the other files of mounted volumes and editors: their names begin with a dot or have another extension.
        foreach (var channel in Directory.EnumerateDirectories(directory).Where(folder => !Path.GetFileName(folder).StartsWith('.')))
        {
            foreach (var file in Directory.EnumerateFiles(channel, "*" + Extension))
                files[$"{Path.GetFileName(channel)}/{Path.GetFileName(file)}"] = TextFile.Read(file);
        }

        return files;
    }

    private static Dictionary<string, string> ReadBuiltIn()
    {
        var assembly = Assembly.GetExecutingAssembly();
        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var type in ChannelTypes.All)
        {
            var prefix = $"{type.GetType().Namespace}.Templates.";
            foreach (var resource in assembly.GetManifestResourceNames().Where(name => name.StartsWith(prefix, StringComparison.Ordinal)))
            {
                using var reader = new StreamReader(assembly.GetManifestResourceStream(resource)!);
                files[$"{type.Name}/{resource[prefix.Length..]}"] = reader.ReadToEnd();
            }
        }

        return files;
    }
}
