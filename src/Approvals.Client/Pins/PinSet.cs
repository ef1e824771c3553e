namespace Approvals.Client.Pins;

/// <summary>Builds and compares digests by the path from the working directory.</summary>
internal static class PinSet
{
    private const int MostHashedFiles = 2_000;
    private const int MostStampedFiles = 1_000_000;

    public static string KeyOf(string path) =>
        Path.TrimEndingDirectorySeparator(Path.GetRelativePath(".", path)).Replace(Path.DirectorySeparatorChar, '/');

    /// <summary>True if the path is the directory itself, or is inside it.</summary>
    public static bool IsIn(string directory, string path)
    {
        var relative = Path.GetRelativePath(directory, path);
        return !Path.IsPathRooted(relative) && relative.Split(Path.DirectorySeparatorChar)[0] != "..";
    }

    /// <summary>Adds the files of a directory that a command names, except logs and editors' files.</summary>
    /// <returns>The reason why the directory cannot be pinned; null if it is pinned.</returns>
    public static string? TryAddDirectory(
        Dictionary<string, string> digests, string directory, IEnumerable<string> exempt, CancellationToken cancellationToken)
    {
        List<string> paths;
        try
        {
            paths = DirectoryFiles.List(directory, exempt, MostStampedFiles, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"it cannot be listed ({failure.Message.TrimEnd('.')})";
        }

        paths.RemoveAll(FileKinds.IsTemporary);
        var isSmall = paths.Count <= MostHashedFiles && paths.Sum(FileStamp.LengthOf) <= FileDigest.LargestHashed;
        digests.EnsureCapacity(digests.Count + paths.Count);
        foreach (var path in paths.Where(path => !digests.ContainsKey(path)))
        {
            cancellationToken.ThrowIfCancellationRequested();
            digests[path] = isSmall ? FileDigest.Of(path, cancellationToken) : FileStamp.Of(path);
        }

        return null;
    }

    /// <summary>The files that were added, changed or removed, in order.</summary>
    public static List<string> Differences(
        IReadOnlyDictionary<string, string> before, IReadOnlyDictionary<string, string> now, CancellationToken cancellationToken)
    {
        var added = now.Keys.Where(key => !before.ContainsKey(key));
        var changed = before.Where(pin => !IsUnchanged(pin.Key, pin.Value)).Select(pin => pin.Key);
        return [.. added.Concat(changed).Order(StringComparer.Ordinal)];

        // A file can leave the set, or get the other kind of digest, without a change of its content. Committing it does that.
        bool IsUnchanged(string key, string earlier)
        {
            var isComparable = now.TryGetValue(key, out var current) && FileStamp.IsStamp(current) == FileStamp.IsStamp(earlier);
            return isComparable ? current == earlier : FileDigest.Matches(key, earlier, cancellationToken);
        }
    }
}
