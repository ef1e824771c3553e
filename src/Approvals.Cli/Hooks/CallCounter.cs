using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Approvals.Cli.Hooks;

/// <summary>Creates an ID for a tool call whose agent sends none, so that all hooks that receive the call share one request.</summary>
/// <remarks>
/// All hooks get the same input for one call. Identical calls in one batch can also have the same input, so each hook instance numbers the
/// inputs that it receives. An instance never uses an ID twice, and one approval therefore never covers two calls.
/// </remarks>
/// <param name="folder">Holds an empty file for each number that is taken.</param>
internal sealed class CallCounter(string folder, TimeProvider time)
{
    /// <summary>Longer than an agent takes to pass one batch to its hooks.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromDays(2);

    /// <summary>The members that distinguish a call from an identical call in a later batch.</summary>
    private static readonly string[] BatchMembers = ["timestamp", "generation_id"];

    /// <returns>
    /// Null if the input does not identify its batch or the folder is not writable. Each hook then creates its own request.
    /// </returns>
    public string? NextId(JsonElement input, string instance)
    {
        if (!BatchMembers.Any(name => input.TryGetProperty(name, out _)))
            return null;
        var digest = DigestOf(input.GetRawText());
        try
        {
            RemoveOldFiles(Directory.CreateDirectory(folder));
            var prefix = Path.Combine(folder, DigestOf(digest + instance));
            var number = 1;
            while (!TryCreate(string.Create(CultureInfo.InvariantCulture, $"{prefix}-{number}")))
                number++;
            return string.Create(CultureInfo.InvariantCulture, $"{digest}-{number}");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string DigestOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static bool TryCreate(string path)
    {
        try
        {
            File.OpenHandle(path, FileMode.CreateNew, FileAccess.Write).Dispose();
            return true;
        }
        catch (IOException) when (File.Exists(path))
        {
            return false;
        }
    }

    private void RemoveOldFiles(DirectoryInfo directory)
    {
        var oldest = time.GetUtcNow().UtcDateTime - Retention;
        foreach (var file in directory.EnumerateFiles().Where(file => file.LastWriteTimeUtc < oldest))
            file.Delete();
    }
}
