namespace Approvals.Cli.Arguments;

internal static class StandardInputUse
{
    public static bool IsStandardInput(string? path) => path is "-" or "/dev/stdin" or "/dev/fd/0";

    /// <summary>Runs before any input is read. A second reader would get an empty string, and approvers would see an empty artifact.</summary>
    /// <param name="files">The file that each option reads, if any.</param>
    /// <exception cref="UsageException">More than one option reads standard input.</exception>
    public static void RequireSingle(IEnumerable<(string Option, string? Path)> files)
    {
        if (files.Where(file => IsStandardInput(file.Path)).Select(file => file.Option).ToList() is [var first, var second, ..])
            throw new UsageException($"Standard input can be read only once, but both {first} and {second} use it. Pass a file to one of them.");
    }
}
