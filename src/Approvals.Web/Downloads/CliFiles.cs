using System.Collections.Concurrent;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;

namespace Approvals.Web.Downloads;

/// <summary>The CLI binaries that the server hands out. The folders are read for each call, so an added file needs no restart.</summary>
/// <param name="folders">The first folder that has a file wins.</param>
public sealed class CliFiles(params IReadOnlyList<string> folders)
{
    /// <summary>Where an operator adds files, relative to the working directory.</summary>
    public const string OperatorFolder = "data/cli";

    private const string GzipExtension = ".gz";

    private readonly ConcurrentDictionary<string, Checksum> checksums = new(StringComparer.Ordinal);

    /// <summary>The server's version, as it appears in the names of release files.</summary>
    public static string Version { get; } = typeof(CliFiles).Assembly.GetName().Version!.ToString(3);

    /// <summary>The platforms for which the server has a file.</summary>
    public IReadOnlyList<string> Platforms => [.. CliPlatforms.All.Where(platform => Find(platform) is not null)];

    public static CliFiles OfServer() => new(Path.Combine(AppContext.BaseDirectory, "cli"), Path.GetFullPath(OperatorFolder));

    /// <summary>
    /// A release file can keep its name. It is then served only by its own version, and takes precedence over a file without a version.
    /// </summary>
    /// <returns>Null if the server has no file for the platform.</returns>
    public FileInfo? Find(string platform)
    {
        string[] names = [CliPlatforms.ReleaseName(platform, Version), CliPlatforms.DownloadName(platform)];
        var paths = names.SelectMany(name => folders.Select(folder => Path.Combine(folder, name)));
        return paths.Select(Resolve).FirstOrDefault(file => file is not null);
    }

    /// <summary>Finds the copy that <c>gzip --keep</c> has created beside a file.</summary>
    /// <returns>Null if there is no copy, or if its content differs, as after an operator has replaced only the file.</returns>
    public async Task<FileInfo?> FindCompressedAsync(FileInfo file)
    {
        if (Resolve(file.FullName + GzipExtension) is not { } copy)
            return null;
        var isCurrent = await ChecksumOfAsync(copy, HashDecompressedAsync) == await ChecksumOfAsync(file, HashAsync);
        return isCurrent ? copy : null;
    }

    /// <summary>Returns one line for each file, in the format of <c>sha256sum</c>.</summary>
    public async Task<string> ListChecksumsAsync()
    {
        var lines = new StringBuilder();
        foreach (var platform in CliPlatforms.All)
        {
            if (Find(platform) is { } file)
                lines.Append(await ChecksumOfAsync(file, HashAsync)).Append("  ").Append(CliPlatforms.DownloadName(platform)).Append('\n');
        }

        return lines.ToString();
    }

    private static FileInfo? Resolve(string path)
    {
        if (!File.Exists(path))
            return null;
        var file = (FileInfo?)File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path);
        return file.Exists ? file : null;
    }

    private static async Task<string> HashAsync(FileInfo file)
    {
        await using var content = file.OpenRead();
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(content));
    }

    /// <returns>An empty string if the file is damaged.</returns>
    private static async Task<string> HashDecompressedAsync(FileInfo file)
    {
        await using var content = new GZipStream(file.OpenRead(), CompressionMode.Decompress);
        try
        {
            return Convert.ToHexStringLower(await SHA256.HashDataAsync(content));
        }
        catch (InvalidDataException)
        {
            return "";
        }
    }

    /// <summary>Callers need no credential, so all of them share one computation until the file changes.</summary>
    private Task<string> ChecksumOfAsync(FileInfo file, Func<FileInfo, Task<string>> hash)
    {
        var fresh = new Checksum(file.Length, file.LastWriteTimeUtc, new Lazy<Task<string>>(() => hash(file)));
        return checksums.AddOrUpdate(file.FullName, fresh, (_, known) => known.IsValidFor(file) ? known : fresh).Hash.Value;
    }

    private sealed record Checksum(long Length, DateTime WrittenAt, Lazy<Task<string>> Hash)
    {
        public bool IsValidFor(FileInfo file) => Length == file.Length && WrittenAt == file.LastWriteTimeUtc && !Hash.Value.IsFaulted;
    }
}
