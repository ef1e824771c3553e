using Approvals.Cli.Arguments;

namespace Approvals.Cli.Pins.Files;

/// <summary>The files of a workflow job's shell command, by the same rules as for <c>approvals run</c>.</summary>
internal static class JobFiles
{
    /// <summary>All commands of an approval share its description.</summary>
    private const int LargestShown = 8 * 1024;

    public static List<UsedFile> Of(string command) => CommandScan.Of(["sh", "-c", command], Environment.GetEnvironmentVariable);

    public static List<UsedFile> CodeOf(string command) => CommandScan.CodeOf(["sh", "-c", command], Environment.GetEnvironmentVariable);

    /// <summary>The text that follows the command: each script with its content, or with the reason why it is not shown.</summary>
    public static string Describe(string command, FileChoices choices) =>
        string.Concat(Of(command).Where(file => file.Role != FileRole.Data).Select(file => Describe(file, choices)));

    public static bool IsShown(UsedFile file, FileChoices choices) =>
        file.Role != FileRole.Data && !choices.IsUnpinned(file.Path) && CodeFile.Read(file, LargestShown) is (not null, _);

    private static string Describe(UsedFile file, FileChoices choices)
    {
        var name = file.Path.ReplaceLineEndings(" ");
        var (bytes, reason) = choices.IsUnpinned(file.Path) ? (null, "it is not pinned") : CodeFile.Read(file, LargestShown);
        if (bytes is null)
            return $"\n# {name} is not shown, because {reason}.";
        var lines = TextInput.Decode(bytes, file.Path).TrimEnd('\n').Split('\n');
        return $"\n# The content of {name}:\n    {string.Join("\n    ", lines)}";
    }
}
