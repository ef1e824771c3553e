using System.Text.Json;

namespace Approvals.Cli.Running.Files;

/// <summary>Reads the scripts of a <c>package.json</c> file.</summary>
internal static class PackageScripts
{
    private static readonly char[] Separators = [.. " \t\r\n\"';&|()=`"];

    public static bool IsManifest(string path) => Path.GetFileName(path) == "package.json";

    /// <returns>The text of the scripts that the command names, with their hooks and the scripts that those name.</returns>
    public static string RunBy(IReadOnlyList<string> command, string manifest)
    {
        var unread = ScriptsIn(manifest);
        var texts = new List<string>();
        var words = new Queue<string>(command.SelectMany(WordsOf));
        while (words.TryDequeue(out var word))
        {
            string[] names = word is "install" or "i" or "ci" ? [word, "install", "prepare"] : [word];
            foreach (var name in names.SelectMany(name => new[] { "pre" + name, name, "post" + name }))
            {
                if (!unread.Remove(name, out var text))
                    continue;
                texts.Add(text);
                Array.ForEach(WordsOf(text), words.Enqueue);
            }
        }

        return string.Join('\n', texts);
    }

    private static string[] WordsOf(string text) => text.Split(Separators, StringSplitOptions.RemoveEmptyEntries);

    private static Dictionary<string, string> ScriptsIn(string manifest)
    {
        var scripts = new Dictionary<string, string>(StringComparer.Ordinal);
        try
        {
            using var document = JsonDocument.Parse(manifest.TrimStart('\ufeff'));
            if (document.RootElement.TryGetProperty("scripts", out var members))
            {
                foreach (var script in members.EnumerateObject())
                    scripts[script.Name] = script.Value.ToString();
            }
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            // A package manager runs no script of an invalid file, and the file itself is pinned.
        }

        return scripts;
    }
}
