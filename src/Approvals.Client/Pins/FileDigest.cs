using System.Security.Cryptography;
using System.Text;

namespace Approvals.Client.Pins;

/// <summary>Hashes files for comparisons on this machine.</summary>
internal static class FileDigest
{
    public const string Unreadable = "unreadable";

    /// <summary>A larger file or directory is compared by its <see cref="FileStamp"/>, unless the user has pinned it.</summary>
    public const long LargestHashed = 64L << 20;

    /// <summary>Hashes a small file, and does not read a large one.</summary>
    public static string OfNamed(string path, CancellationToken cancellationToken) =>
        FileStamp.LengthOf(path) > LargestHashed ? FileStamp.Of(path) : Of(path, cancellationToken);

    /// <summary>Reads the file in the same way as for the earlier digest.</summary>
    /// <param name="earlier">Null if the file was not pinned.</param>
    public static bool Matches(string path, string? earlier, CancellationToken cancellationToken)
    {
        if (earlier is null)
            return false;
        return earlier == (FileStamp.IsStamp(earlier) ? FileStamp.Of(path) : Of(path, cancellationToken));
    }

    /// <summary>A text that changes with the file's content, its permission to execute, and its target if it is a link.</summary>
    public static string Of(string path, CancellationToken cancellationToken)
    {
        var file = new FileInfo(path);
        // A name that is not valid UTF-8 cannot be opened.
        if (!RegularFile.Exists(path))
            return path.Contains('\uFFFD', StringComparison.Ordinal) ? Unreadable : $"no file {file.LinkTarget}";
        if (Hash(path, HashAlgorithmName.SHA256, asBlob: false, cancellationToken) is not { } content)
            return Unreadable;
        var isExecutable = !OperatingSystem.IsWindows() && file.UnixFileMode.HasFlag(UnixFileMode.UserExecute);
        return $"{content} {isExecutable} {file.LinkTarget}";
    }

    /// <summary>True if the file has the content of a Git blob, or the content that the blob points to in Git LFS.</summary>
    public static bool IsBlob(string path, string id, CancellationToken cancellationToken)
    {
        var algorithm = id.Length == 2 * SHA1.HashSizeInBytes ? HashAlgorithmName.SHA1 : HashAlgorithmName.SHA256;
        if (!RegularFile.Exists(path) || Hash(path, HashAlgorithmName.SHA256, asBlob: false, cancellationToken) is not { } content)
            return false;
        var pointer = $"version https://git-lfs.github.com/spec/v1\noid sha256:{content}\nsize {new FileInfo(path).Length}\n";
        var pointerId = CryptographicOperations.HashData(algorithm, Encoding.ASCII.GetBytes($"blob {pointer.Length}\0{pointer}"));
        return Convert.ToHexStringLower(pointerId) == id || Hash(path, algorithm, asBlob: true, cancellationToken) == id;
    }

    /// <returns>Null if the file cannot be read.</returns>
    private static string? Hash(string path, HashAlgorithmName algorithm, bool asBlob, CancellationToken cancellationToken)
    {
        try
        {
            using var file = RegularFile.Open(path);
            using var hash = IncrementalHash.CreateHash(algorithm);
            var length = RandomAccess.GetLength(file);
            hash.AppendData(asBlob ? Encoding.ASCII.GetBytes($"blob {length}\0") : []);
            var buffer = new byte[Math.Min(length, 64 * 1024)];
            // A device can be endless, so reading stops at the length.
            for (var offset = 0L; offset < length && RandomAccess.Read(file, buffer, offset) is > 0 and var count; offset += count)
            {
                cancellationToken.ThrowIfCancellationRequested();
                hash.AppendData(buffer, 0, count);
            }

            return Convert.ToHexStringLower(hash.GetHashAndReset());
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return null;
        }
    }
}
