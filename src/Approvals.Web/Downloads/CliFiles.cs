using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace Approvals.Web.Downloads;

/// <summary>The CLI binaries that the server hands out. The folders are read for each call, so an added file needs no restart.</summary>
/// <param name="folders">The first folder that has a file wins.</param>
public sealed class CliFiles(params IReadOnlyList<string> folders)
{
    /// <summary>Where an operator adds files, relative to the working directory.</summary>
    public const string OperatorFolder = "data/cli";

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
        return names.SelectMany(name => folders.Select(folder => Path.Combine(folder, name)))
            .Where(File.Exists)
            .Select(path => (FileInfo?)File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path))
            .FirstOrDefault(file => file.Exists);
    }

    /// <summary>Returns one line for each file, in the format of <c>sha256sum</c>.</summary>
    public async Task<string> ListChecksumsAsync()
    {
        var lines = new StringBuilder();
        foreach (var platform in CliPlatforms.All)
        {
            if (Find(platform) is { } file)
                lines.Append(await ChecksumOfAsync(file)).Append("  ").Append(CliPlatforms.DownloadName(platform)).Append('\n');
        }

        return lines.ToString();
    }

    private static async Task<string> HashAsync(FileInfo file)
    {
        await using var content = file.OpenRead();
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(content));
    }

    /// <summary>Callers need no credential, so all of them share one computation until the file changes.</summary>
    private Task<string> ChecksumOfAsync(FileInfo file)
    {
        var fresh = new Checksum(file.Length, file.LastWriteTimeUtc, new Lazy<Task<string>>(() => HashAsync(file)));
        return checksums.AddOrUpdate(file.FullName, fresh, (_, known) => known.IsValidFor(file) ? known : fresh).Hash.Value;
    }

    private sealed record Checksum(long Length, DateTime WrittenAt, Lazy<Task<string>> Hash)
    {
        public bool IsValidFor(FileInfo file) => Length == file.Length && WrittenAt == file.LastWriteTimeUtc && !Hash.Value.IsFaulted;
    }
}
