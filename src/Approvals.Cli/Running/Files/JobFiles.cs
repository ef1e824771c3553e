using System.Security.Cryptography;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Running.Files;

/// <summary>The files of a workflow job's shell command, by the same rules as for <c>approvals run</c>.</summary>
internal sealed class JobFiles(string command)
{
    /// <summary>All commands of an approval share its description.</summary>
    private const int LargestShown = 8 * 1024;

    private readonly List<UsedFile> files = CommandScan.Of(["sh", "-c", command], Environment.GetEnvironmentVariable);

    /// <summary>The text that follows the command: each script with its content, or with the reason why it is not shown.</summary>
    public string Describe() => string.Concat(files.Where(file => file.Role != FileRole.Data).Select(Describe));

    public string Digest() => string.Join('\n', files.Select(file => $"{file.Path} {DigestOf(file.Path)}"));

    private static string Describe(UsedFile file)
    {
        var name = file.Path.ReplaceLineEndings(" ");
        var (bytes, reason) = file.UnpinnedReason is { } why ? (null, why) : CodeFile.Read(file, LargestShown);
        if (bytes is null)
            return $"\n# {name} is not shown, because {reason}.";
        var lines = TextInput.Decode(bytes, file.Path).TrimEnd('\n').Split('\n');
        return $"\n# The content of {name}:\n    {string.Join("\n    ", lines)}";
    }

    private static string DigestOf(string path)
    {
        try
        {
            using var file = new FileStream(RegularFile.Open(path), FileAccess.Read);
            return Convert.ToHexString(SHA256.HashData(file));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return "unreadable";
        }
    }
}
