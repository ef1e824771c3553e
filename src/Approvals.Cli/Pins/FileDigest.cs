using System.Security.Cryptography;
using System.Text;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Pins;

/// <summary>Hashes files for comparisons on this machine.</summary>
internal static class FileDigest
{
    public const string Unreadable = "unreadable";

    public const int MostFiles = 10_000;

    private const long MostBytes = 1L << 30;

    /// <param name="noun">Names the files in the message.</param>
    /// <exception cref="IOException">The files would take too long to hash.</exception>
    public static void RequireFew(List<string> paths, string noun)
    {
        if (paths.Count > MostFiles || paths.Select(path => new FileInfo(path)).Sum(file => file.Exists ? file.Length : 0) > MostBytes)
            throw new IOException($"there are more than 10,000 {noun}, or more than 1 GiB of them");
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
