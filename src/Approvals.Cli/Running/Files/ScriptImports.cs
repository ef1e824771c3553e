using System.Text;
using System.Text.RegularExpressions;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Running.Files;

/// <summary>
/// Finds the local code that a script loads or starts. It matches names instead of parsing each language, so it can find too much, and
/// cannot find a name that the script computes.
/// </summary>
internal static partial class ScriptImports
{
    private const int MaxFiles = 200;
    private const int MaxDirectories = 32;
    private const int MaxLength = 1024 * 1024;

    private static readonly string[] ModuleEndings = ["", ".js", ".mjs", ".cjs", ".ts", ".rb", "/index.js", "/index.ts"];

    /// <param name="scripts">Scripts, and the <c>package.json</c> files whose scripts the command can run.</param>
    /// <returns>The files that these scripts load, directly or indirectly, and an unpinned entry for each limit reached.</returns>
    public static IEnumerable<UsedFile> Of(IReadOnlyList<string> scripts, IReadOnlyList<string> command)
    {
        var seen = scripts.Select(Path.GetFullPath).ToHashSet(StringComparer.Ordinal);
        var limit = seen.Count + MaxFiles;
        var unread = new Queue<(string Path, string Root)>(scripts.Select(script => (script, Path.GetDirectoryName(script) ?? "")));
        while (unread.TryDequeue(out var script))
        {
            var bytes = RegularFile.ReadStart(script.Path, MaxLength) ?? [];
            if (bytes.Length == MaxLength && !FileKinds.IsSql(script.Path))
                yield return Unpinned(script.Path, "only the first MiB of a script is searched for imports");
            var text = Encoding.UTF8.GetString(bytes);
            var code = PackageScripts.IsManifest(script.Path) ? PackageScripts.RunBy(command, text) : text;
            var directories = DirectoriesOf(code, [Path.GetDirectoryName(script.Path) ?? "", script.Root, ""]);
            if (directories.Count > MaxDirectories)
                yield return Unpinned(script.Path, $"only {MaxDirectories} of the directories that it changes to are searched");
            var candidates = NamesIn(code).Distinct(StringComparer.Ordinal)
                .SelectMany(name => directories.Take(MaxDirectories).Select(directory => Path.Combine(directory, name)));
            foreach (var file in candidates.Where(file => IsLoadable(file) && seen.Add(Path.GetFullPath(file))))
            {
                if (seen.Count > limit)
                {
                    yield return Unpinned(script.Path, $"the scripts name more than {MaxFiles} files");
                    yield break;
                }

                unread.Enqueue((file, script.Root));
                yield return new UsedFile(file, FileRole.Data) { IsImplied = true };
            }
        }
    }

    private static UsedFile Unpinned(string script, string reason) => UsedFile.Unpinned($"other code that {script} loads", reason);

    /// <summary>Tools renew the secrets in an environment file during a wait.</summary>
    private static bool IsLoadable(string path) => RegularFile.Exists(path) && FileKinds.IsCode(path) && !FileKinds.IsEnvironment(path);

    /// <summary>Adds the directories that the script changes to.</summary>
    private static List<string> DirectoriesOf(string text, string[] usual)
    {
        var targets = ChangeOfDirectory().Matches(text).Select(match => match.Groups["target"].Value).Distinct(StringComparer.Ordinal);
        var entered = targets.SelectMany(target => usual.Select(directory => Path.Combine(directory, target))).Where(Directory.Exists);
        return [.. usual.Concat(entered).DistinctBy(directory => Path.GetFullPath(Path.Combine(directory, ".")), StringComparer.Ordinal)];
    }

    private static IEnumerable<string> NamesIn(string text) =>
        PathLike().Matches(text).SelectMany(FilesOfPath).Concat(PythonImport().Matches(text).SelectMany(FilesOfImport));

    /// <summary>A path after a variable or substitution, such as "$DIR/lib.sh", usually starts at the script's directory.</summary>
    private static IEnumerable<string> FilesOfPath(Match match)
    {
        var path = match.Groups["path"].Value;
        if (path.Length >= byte.MaxValue)
            return [];
        var isAbsolute = match.Groups["root"].Success;
        if (FileKinds.HasScriptName(path) || FileKinds.IsSql(path))
            return isAbsolute ? [path, "/" + path] : [path];
        if (!match.Value.Contains('/', StringComparison.Ordinal))
            return [];
        string[] names = isAbsolute && !PathScripts.HasOnlyPrograms(Path.GetDirectoryName("/" + path)) ? [path, "/" + path] : [path];
        return names.SelectMany(name => ModuleEndings.Select(ending => name + ending));
    }

    /// <summary>Each imported name can be a module, and each package on the way runs its own file.</summary>
    private static IEnumerable<string> FilesOfImport(Match import)
    {
        var package = import.Groups["package"].Value;
        var parents = string.Concat(Enumerable.Repeat("../", Math.Max(0, package.Length - package.TrimStart('.').Length - 1)));
        foreach (var name in import.Groups["names"].Value.Split([',', ' ', '(', ')', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = $"{package}.{name}".Split('.', StringSplitOptions.RemoveEmptyEntries);
            foreach (var module in parts.Select((_, last) => parents + string.Join('/', parts[..(last + 1)])))
            {
                yield return module + ".py";
                yield return module + "/__init__.py";
            }
        }
    }

    [GeneratedRegex(@"(\$\{?\w+\}?""?/|(?<root>/))?(?<path>[\w.][\w./-]*)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex PathLike();

    [GeneratedRegex(@"\b(cd|pushd) {1,9}[""']?(?<target>[\w./-]{1,200})", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex ChangeOfDirectory();

    [GeneratedRegex(
        @"(\bfrom +(?<package>[\w.]{1,200}) +)?\bimport +(?<names>\([\w\s,]{1,2000}\)|[\w., *]{1,200})",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex PythonImport();
}
