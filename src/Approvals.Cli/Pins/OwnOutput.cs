using Approvals.Cli.Pins.Files;

namespace Approvals.Cli.Pins;

/// <summary>Finds the files that receive the CLI's output, directly or through a pipeline. Only Linux reveals them.</summary>
internal static class OwnOutput
{
    public static List<string> Find()
    {
        if (!OperatingSystem.IsLinux())
            return [];
        List<string> targets = [TargetOf("/proc/self/fd/1"), TargetOf("/proc/self/fd/2")];
        var readers = new Lazy<ILookup<string, string>>(ProcessesByInput);
        for (var index = 0; index < targets.Count; index++)
        {
            if (targets[index].StartsWith("pipe:", StringComparison.Ordinal))
                targets.AddRange([.. readers.Value[targets[index]].SelectMany(OutputsOf).Except(targets, StringComparer.Ordinal)]);
        }

        return targets.FindAll(Path.IsPathRooted);
    }

    private static ILookup<string, string> ProcessesByInput() => Directory.EnumerateDirectories("/proc")
        .Where(process => Path.GetFileName(process).All(char.IsAsciiDigit))
        .ToLookup(process => TargetOf($"{process}/fd/0"), StringComparer.Ordinal);

    private static List<string> OutputsOf(string process)
    {
        try
        {
            var isTee = File.ReadAllText($"{process}/comm") == "tee\n";
            var links = isTee ? Directory.GetFileSystemEntries($"{process}/fd") : [$"{process}/fd/1"];
            return [.. links.Where(IsWriteOnly).Select(TargetOf)];
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static bool IsWriteOnly(string link) => CommandInput.IsForWriting(link.Replace("/fd/", "/fdinfo/", StringComparison.Ordinal));

    private static string TargetOf(string link)
    {
        try
        {
            return new FileInfo(link).LinkTarget ?? "";
        }
        catch (Exception hidden) when (hidden is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
