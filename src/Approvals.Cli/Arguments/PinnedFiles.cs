using System.Security.Cryptography;
using Approvals.Client.Pins;
using Microsoft.Win32.SafeHandles;

namespace Approvals.Cli.Arguments;

/// <summary>The files whose content an approval covers, with the SHA-256 that each had when the request was created.</summary>
internal sealed class PinnedFiles
{
    /// <summary>Hashing a file of this size takes only milliseconds.</summary>
    private const long LargestAlwaysHashed = 16 * 1024 * 1024;

    private readonly List<Pin> pins = [];

    public IEnumerable<string> Names => pins.Select(pin => pin.Path);

    /// <summary>Pins a file to the bytes that were read from it for the request.</summary>
    public void Add(string path, byte[] content) =>
        pins.Add(new Pin(path, content.Length, Convert.ToHexStringLower(SHA256.HashData(content)), () => RegularFile.Open(path)));

    /// <summary>Pins a file of any size to its current content.</summary>
    /// <returns>The SHA-256, as <c>sha256sum</c> prints it.</returns>
    /// <exception cref="UsageException">The file cannot be read or is not a regular file.</exception>
    public async Task<string> AddAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            return path == "-" ? throw new NotSupportedException() : await AddAsync(path, () => RegularFile.Open(path), cancellationToken);
        }
        catch (NotSupportedException)
        {
            throw new UsageException($"--pin requires a regular file that is not being written or a directory, but '{path}' is neither.");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"--pin cannot read '{path}': {fault.Message.TrimEnd('.')}.");
        }
    }

    /// <summary>Pins what a handle reads. The position of the handle does not change.</summary>
    /// <returns>The SHA-256.</returns>
    /// <exception cref="NotSupportedException">The file is not a regular file, or is being written.</exception>
    public async Task<string> AddAsync(string name, Func<SafeFileHandle> open, CancellationToken cancellationToken)
    {
        using var file = open();
        var length = RandomAccess.GetLength(file);
        var sha256 = await HashAsync(file, length, cancellationToken) ?? throw new NotSupportedException();
        pins.Add(new Pin(name, length, sha256, open));
        return sha256;
    }

    /// <summary>
    /// Compares each file with its pin. A repeated call is fast, because it skips a large file whose size and modification time are the
    /// same as in the previous call.
    /// </summary>
    /// <returns>A sentence about the first file that differs; null if none does.</returns>
    public async Task<string?> FindChangeAsync(CancellationToken cancellationToken)
    {
        foreach (var pin in pins)
        {
            try
            {
                if (!await MatchesAsync(pin, cancellationToken))
                    return $"'{pin.Path}' has changed since the request was created.";
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or NotSupportedException)
            {
                return $"'{pin.Path}' was deleted, replaced or made unreadable after the request was created.";
            }
        }

        return null;
    }

    private static async Task<bool> MatchesAsync(Pin pin, CancellationToken cancellationToken)
    {
        using var file = pin.Open();
        var modifiedAt = File.GetLastWriteTimeUtc(file);
        if (pin.Length > LargestAlwaysHashed && modifiedAt == pin.VerifiedModifiedAt && RandomAccess.GetLength(file) == pin.Length)
            return true;
        if (await HashAsync(file, pin.Length, cancellationToken) != pin.Sha256)
            return false;
        pin.VerifiedModifiedAt = modifiedAt;
        return true;
    }

    /// <returns>Null if the file has another length. A device can be endless, so reading stops there.</returns>
    private static async Task<string?> HashAsync(SafeFileHandle file, long length, CancellationToken cancellationToken)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[1024 * 1024];
        var offset = 0L;
        while (offset <= length && await RandomAccess.ReadAsync(file, buffer, offset, cancellationToken) is > 0 and var count)
        {
            hash.AppendData(buffer, 0, count);
            offset += count;
        }

        return offset == length ? Convert.ToHexStringLower(hash.GetHashAndReset()) : null;
    }

    /// <param name="Open">Opens the file again.</param>
    private sealed record Pin(string Path, long Length, string Sha256, Func<SafeFileHandle> Open)
    {
        public DateTime? VerifiedModifiedAt { get; set; }
    }
}
