using Approvals.Cli.Arguments;
using Approvals.Client.Pins;

namespace Approvals.Cli.Pins.Files;

/// <summary>Finds the scripts that a command name without a directory can start.</summary>
/// <param name="inherited">The value of <c>PATH</c> when the command starts.</param>
internal sealed class PathScripts(string? inherited)
{
    private readonly List<string> added = [];

    /// <summary>True if the command adds a directory whose name is not known before it runs.</summary>
    public bool HasComputedDirectory => added.Exists(directory => directory.Contains('$', StringComparison.Ordinal));

    /// <summary>Records the directories that an assignment adds to the PATH.</summary>
    public void ReadCall(ArraySegment<string> words, Func<string, string> expand)
    {
        var settings = words is ["export" or "declare" or "env" or "sudo", ..] ? words[1..] : words;
        foreach (var word in settings.TakeWhile(word => word.StartsWith('-') || word.Contains('=', StringComparison.Ordinal)))
            ReadAssignment(word, expand);
    }

    /// <summary>Lists every possible file, because an assignment may apply to only a part of the command.</summary>
    public IEnumerable<string> CandidatesFor(string program) => added
        .Select(directory => Path.Combine(directory, program))
        .Append(Executable.InSearchPath(program, inherited))
        .OfType<string>()
        .Where(path => FileKinds.HasScriptName(path) || !HasOnlyPrograms(Path.GetDirectoryName(path)));

    /// <summary>Package managers install their programs as links. The code of such a program would only distract the approvers.</summary>
    public static bool IsInstalled(string path) => !FileKinds.HasScriptName(path) && new FileInfo(path).LinkTarget is not null;

    private void ReadAssignment(string word, Func<string, string> expand)
    {
        if (word.Split('=', 2) is not ["PATH", var value])
            return;
        var directories = value.Split(Path.PathSeparator).Where(directory => directory is not ("$PATH" or "${PATH}"));
        added.AddRange(directories.Select(expand));
    }

    /// <summary>Version managers such as pyenv and asdf keep their launchers in a directory named <c>shims</c>.</summary>
    private static bool HasOnlyPrograms(string? directory) =>
        directory is "/bin" or "/sbin" or "/usr/bin" or "/usr/sbin" || Path.GetFileName(directory) == "shims";
}
