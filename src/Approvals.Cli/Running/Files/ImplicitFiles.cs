using Approvals.Cli.Arguments;

namespace Approvals.Cli.Running.Files;

/// <summary>The files that well-known programs run although the command does not name them as a script.</summary>
internal static class ImplicitFiles
{
    /// <returns>Paths and wildcard patterns, which need not exist.</returns>
    public static IEnumerable<(string Name, FileRole Role)> Of(string program, ArraySegment<string> words) => program switch
    {
        "make" or "gmake" => Code(Recipes(words, ["-f", "--file", "--makefile"], ["GNUmakefile", "makefile", "Makefile"])),
        "just" => Code(Recipes(words, ["-f", "--justfile"], ["justfile", "Justfile", ".justfile"])),
        "python" when ValuesOf(words, ["-m"]).FirstOrDefault()?.Replace('.', '/') is { } module =>
            Code([$"{module}.py", $"{module}/__main__.py"]),
        "npm" or "pnpm" or "yarn" => Data([.. Packages(words)]),
        "node" when ValuesOf(words, ["--run"]).Any() => Data("package.json"),
        "task" => Data("Taskfile.yml", "Taskfile.yaml"),
        "docker-compose" or "docker" when program != "docker" || words.Contains("compose", StringComparer.Ordinal) =>
            Data("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"),
        // A saved plan does not depend on the configuration.
        "terraform" or "tofu" when words is ["apply" or "destroy", ..] && !RegularFile.Exists(words[^1]) => Data("*.tf", "*.tfvars"),
        "." or "source" when words is [var file, ..] => [(file, FileKinds.IsEnvironment(file) ? FileRole.Data : FileRole.UnshownCode)],
        _ => [],
    };

    private static IEnumerable<string> Recipes(ArraySegment<string> words, string[] options, string[] usualNames)
    {
        var directory = Path.Combine([.. ValuesOf(words, ["-C", "--directory"])]);
        var named = ValuesOf(words, options).ToList();
        var names = named.Count > 0 ? named : usualNames.Where(name => File.Exists(Path.Combine(directory, name))).Take(1);
        return names.Select(name => Path.Combine(directory, name));
    }

    /// <summary>A workspace can be given by its directory or by its name, which is usually that of a directory one level down.</summary>
    private static IEnumerable<string> Packages(ArraySegment<string> words)
    {
        var root = Path.Combine([.. ValuesOf(words, ["-C", "--prefix", "--dir", "--cwd"])]);
        var isForAll = words.Any(word => word is "--workspaces" or "-ws" or "-r" or "--recursive");
        var workspaces = ValuesOf(words, ["-w", "--workspace", "-F", "--filter", "workspace"]).ToList();
        var start = root.Length == 0 ? "." : root;
        var nested = (isForAll || workspaces.Count > 0) && Directory.Exists(start) ? DirectoriesIn(start) : [];
        var chosen = nested.Concat(nested.SelectMany(DirectoriesIn))
            .Where(directory => isForAll || workspaces.Exists(name => Path.GetFileName(name) == Path.GetFileName(directory)));
        return workspaces.Select(workspace => Path.Combine(root, workspace)).Concat(chosen).Prepend(root)
            .Select(directory => Path.Combine(directory, "package.json"));
    }

    private static IEnumerable<string> DirectoriesIn(string directory) => Directory
        .EnumerateDirectories(directory, "*", new EnumerationOptions())
        .Where(path => Path.GetFileName(path) != "node_modules")
        .Order(StringComparer.Ordinal);

    private static IEnumerable<string> ValuesOf(ArraySegment<string> words, string[] options)
    {
        foreach (var (index, word) in words.Index())
        {
            if (index > 0 && options.Contains(words[index - 1], StringComparer.Ordinal))
                yield return word;
            foreach (var start in options.Select(option => option.Length == 2 ? option : option + "="))
            {
                if (word.Length > start.Length && word.StartsWith(start, StringComparison.Ordinal))
                    yield return word[start.Length..];
            }
        }
    }

    private static IEnumerable<(string, FileRole)> Code(IEnumerable<string> names) => names.Select(name => (name, FileRole.Code));

    private static IEnumerable<(string, FileRole)> Data(params string[] names) => names.Select(name => (name, FileRole.Data));
}
