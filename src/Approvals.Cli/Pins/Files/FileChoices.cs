using System.IO.Enumeration;

namespace Approvals.Cli.Pins.Files;

/// <summary>The options with which the user decides what is pinned and shown.</summary>
/// <param name="Attached">The files to show and pin. Standard input is <c>-</c>.</param>
/// <param name="Unpinned">The files and directories that may change during the wait.</param>
/// <param name="ShowsCode">False if only attached files are sent.</param>
internal sealed record FileChoices(IReadOnlyList<string> Attached, IReadOnlyList<string> Unpinned, bool ShowsCode)
{
    /// <summary>The files and directories that <c>--pin</c> names, unless the request has their own digest.</summary>
    public IReadOnlyList<string> Pinned { get; init; } = [];

    /// <summary>The files and directories that the CLI itself writes during the wait.</summary>
    public IReadOnlyList<string> Written { get; init; } = [];

    /// <summary>The files to which standard output and standard error are redirected, and another path if there is one.</summary>
    public static List<string> WrittenWith(string? other)
    {
        var redirected = ((string[])["/proc/self/fd/1", "/proc/self/fd/2"]).Select(link => new FileInfo(link).LinkTarget);
        return [.. redirected.Where(Path.IsPathRooted).Append(other).OfType<string>()];
    }

    public static string RealPathOf(string path) =>
        (File.Exists(path) ? File.ResolveLinkTarget(Path.GetFullPath(path), returnFinalTarget: true)?.FullName : null)
        ?? Path.GetFullPath(path);

    public bool IsAttached(string path) => Names(Attached, path);

    /// <summary>True if a file that the command names may change. Exempting its directory is not enough.</summary>
    public bool IsUnpinned(string path) => Names(Unpinned, path) || Names(Written, path);

    /// <summary>True if a file that the command does not name may change.</summary>
    public bool IsExempt(string path) => Unpinned.Concat(Written).Any(name => name is not ("" or "-") && Contains(name, path));

    /// <summary>The file itself, or all files below a directory except Git's own. Links to directories are not followed.</summary>
    /// <exception cref="IOException">The directory is too large.</exception>
    /// <exception cref="UnauthorizedAccessException">A part of it cannot be read.</exception>
    public IEnumerable<string> FilesIn(string directory)
    {
        if (!Directory.Exists(directory))
            return [directory];
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.None,
            IgnoreInaccessible = false,
        };
        var files = new FileSystemEnumerable<string>(directory, (ref entry) => entry.ToSpecifiedFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory || entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
            ShouldRecursePredicate = (ref entry) => entry.FileName is not ".git" && !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        // Of --pin and --no-pin, the option with the longer path applies.
        var inside = this with { Unpinned = [.. Unpinned.Where(name => name != "" && !Contains(name, directory))] };
        var paths = files.Where(path => !inside.IsExempt(path)).Take(FileDigest.MostFiles + 1).ToList();
        FileDigest.RequireFew(paths, $"files in {directory}");
        return paths.Order(StringComparer.Ordinal);
    }

    private static bool Contains(string directory, string path)
    {
        var relative = Path.GetRelativePath(directory, path);
        return !Path.IsPathRooted(relative) && relative.Split(Path.DirectorySeparatorChar)[0] != "..";
    }

    private static bool Names(IEnumerable<string> names, string path) =>
        names.Any(name => name == path || (name is not ("" or "-") && path != "-" && RealPathOf(name) == RealPathOf(path)));
}
