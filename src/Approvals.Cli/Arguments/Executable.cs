using System.Runtime.InteropServices;
using System.Text;

namespace Approvals.Cli.Arguments;

/// <summary>Finds a program as a shell does. The runtime would try the CLI's directory and the current directory first.</summary>
internal static partial class Executable
{
    private const string DefaultSearchPath = "/usr/local/bin:/usr/bin:/bin";
    private const int ExecutePermission = 1;

    /// <summary>Linux reads this many bytes to choose an interpreter.</summary>
    private const int HeaderLength = 256;

    /// <param name="searchPath">The value of <c>PATH</c>; null if it is not set.</param>
    /// <returns>The full path of the program.</returns>
    /// <exception cref="UsageException">The program does not exist or cannot be started.</exception>
    public static string Find(string name, string? searchPath)
    {
        var isPath = name.AsSpan().ContainsAny(Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar);
        var directories = isPath ? [""] : (searchPath ?? DefaultSearchPath).Split(Path.PathSeparator);
        var candidates = directories.SelectMany(directory => FilesOf(Path.Combine(Environment.CurrentDirectory, directory, name))).ToList();
        if (candidates.Find(IsExecutable) is { } program)
            return ProblemOf(program) is { } problem ? throw new UsageException($"'{name}' cannot be started: {problem}") : program;
        if (candidates.Find(File.Exists) is { } file)
            throw new UsageException($"'{name}' is not executable. Check the permissions of {Path.GetFullPath(file)}.");
        if (isPath && candidates.Exists(Directory.Exists))
            throw new UsageException($"'{name}' is a directory, not a program.");
        throw new UsageException($"The command '{name}' was not found{(isPath ? "" : " on the PATH")}.{HintFor(name)}");
    }

    /// <returns>Null if no directory of the search path has this program.</returns>
    public static string? InSearchPath(string name, string? searchPath) => (searchPath ?? DefaultSearchPath).Split(Path.PathSeparator)
        .Select(directory => Path.Combine(directory, name))
        .FirstOrDefault(IsExecutable);

    private static string HintFor(string name) => name switch
    {
        _ when File.Exists(name) => $" To run the file in the current directory, write ./{name}.",
        _ when name.AsSpan().ContainsAny(" =|;&") => " The command runs without a shell. To use shell syntax, write: -- sh -c 'COMMAND'",
        _ => "",
    };

    private static string[] FilesOf(string path) => OperatingSystem.IsWindows() && !(Path.HasExtension(path) && File.Exists(path))
        ? [path + ".com", path + ".exe", path + ".bat", path + ".cmd"]
        : [path];

    private static bool IsExecutable(string path) =>
        File.Exists(path) && (OperatingSystem.IsWindows() || CheckAccess(path, ExecutePermission) == 0);

    /// <summary>Finds the scripts that would fail only after they were approved.</summary>
    private static string? ProblemOf(string program)
    {
        // Windows passes the arguments of a batch file through a shell, which would interpret them.
        if (OperatingSystem.IsWindows())
            return Path.GetExtension(program).ToUpperInvariant() is ".BAT" or ".CMD" ? "a batch file needs a shell. Use cmd /c." : null;
        if (HeaderOf(program) is not { } header)
            return null;
        var isBinary = header.Contains('\0', StringComparison.Ordinal);
        if (!header.StartsWith("#!", StringComparison.Ordinal))
            return isBinary ? null : "the script has no #! line. Add one, such as #!/bin/sh, or run the script with its interpreter.";
        var line = header[2..].Split('\n')[0];
        if (line.EndsWith('\r'))
            return "the script has Windows line endings. Convert them to LF.";
        var interpreter = line.TrimStart(' ', '\t').Split(' ', '\t')[0];
        return IsExecutable(interpreter) ? null : $"its interpreter '{interpreter}' was not found.";
    }

    /// <returns>Null if the file cannot be read, which does not prevent a binary from running.</returns>
    private static string? HeaderOf(string program)
    {
        try
        {
            using var file = File.OpenHandle(program, share: FileShare.ReadWrite);
            var header = new byte[HeaderLength];
            return Encoding.UTF8.GetString(header, 0, RandomAccess.Read(file, header, 0));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int CheckAccess(string path, int mode);
}
