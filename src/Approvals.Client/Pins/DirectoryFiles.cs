using System.Globalization;
using System.IO.Enumeration;

namespace Approvals.Client.Pins;

internal static class DirectoryFiles
{
    private static readonly EnumerationOptions Everything = new()
    {
        RecurseSubdirectories = true,
        AttributesToSkip = FileAttributes.None,
        IgnoreInaccessible = false,
    };

    /// <summary>The keys of all files below a directory except Git's own. Links to directories are listed, but not followed.</summary>
    /// <param name="exempt">The files and directories to leave out. Those around the directory have no effect.</param>
    /// <exception cref="IOException">The directory has too many files.</exception>
    /// <exception cref="UnauthorizedAccessException">A part of it cannot be read.</exception>
    public static List<string> List(string directory, IEnumerable<string> exempt, int limit, CancellationToken cancellationToken)
    {
        var skipped = exempt.Select(PinSet.KeyOf).ToHashSet(StringComparer.Ordinal);
        var root = PinSet.KeyOf(directory);
        // Joining the names is much faster, but gives the shortest path only if it cannot lead back to the working directory.
        var canJoin = !PinSet.IsIn(root, ".");
        var files = new FileSystemEnumerable<string>(root, KeyOf, Everything)
        {
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory || IsLink(ref entry),
            ShouldRecursePredicate = (ref entry) =>
                entry.FileName is not ".git" && !IsLink(ref entry) && !skipped.Contains(KeyOf(ref entry)),
        };
        var keys = files.Where(key => !skipped.Contains(key)).Take(limit + 1).ToList();
        if (keys.Count > limit)
            throw new IOException(string.Create(CultureInfo.InvariantCulture, $"there are more than {limit:N0} files in {directory}"));
        return keys;

        string KeyOf(ref FileSystemEntry entry)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var path = entry.ToSpecifiedFullPath();
            return canJoin ? path.Replace(Path.DirectorySeparatorChar, '/') : PinSet.KeyOf(path);
        }
    }

    private static bool IsLink(ref FileSystemEntry entry) => entry.Attributes.HasFlag(FileAttributes.ReparsePoint);
}
