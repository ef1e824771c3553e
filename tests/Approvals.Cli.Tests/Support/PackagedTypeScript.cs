using System.Formats.Tar;
using System.IO.Compression;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Support;

/// <summary>The TypeScript client from the release files. A fresh checkout has no compiled copy.</summary>
internal static class PackagedTypeScript
{
    private static readonly Lazy<string> Unpacked = new(Unpack);

    /// <summary>The path to import.</summary>
    public static string Module => Unpacked.Value;

    private static string Unpack()
    {
        var folder = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "typescript-client")).FullName;
        using var package = File.OpenRead(Directory.GetFiles(ReleaseFiles.Folder, "approvals-client-*.tgz").Single());
        using var archive = new GZipStream(package, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(archive, folder, overwriteFiles: true);
        return Path.Combine(folder, "package/dist/index.js");
    }
}
