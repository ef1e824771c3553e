using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Approvals.Cli.Pins.Files;

/// <summary>Standard input that a command would read. Finding it reads nothing.</summary>
/// <param name="IsFile">False for a pipe.</param>
/// <param name="Path">The name of the file; null for a pipe, and if the name is unknown or a part of the file has been read.</param>
internal sealed partial record CommandInput(bool IsFile, string? Path)
{
    private const short Readable = 0x01;
    private const short HungUp = 0x10;
    private const int Peek = 0x02;
    private const int WriteOnly = 1;
    private const int AccessModes = 3;

    private static readonly CommandInput Pipe = new(IsFile: false, Path: null);

    /// <returns>Null for a terminal, for empty input, and for the pipe that a CI runner gives every step.</returns>
    public static CommandInput? Find(bool isInCi)
    {
        if (!Console.IsInputRedirected)
            return null;
        try
        {
            using var stream = new FileStream(Open(), FileAccess.Read, bufferSize: 0);
            if (stream.CanSeek && stream.Position >= stream.Length)
                return null;
            if (stream.CanSeek)
                return new CommandInput(IsFile: true, stream.Position == 0 ? PathOfFile() : null);
        }
        catch (Exception closed) when (closed is IOException or ArgumentException or UnauthorizedAccessException)
        {
            return null;
        }

        return OperatingSystem.IsWindows() ? Pipe : FindPipe(isInCi);
    }

    public static SafeFileHandle Open() => new(OperatingSystem.IsWindows() ? GetStandardHandle(-10) : 0, ownsHandle: false);

    private static CommandInput? FindPipe(bool isInCi)
    {
        var request = new PollRequest(0, Readable, 0);
        _ = Poll(ref request, 1, 0);
        // A socket is readable at its end too.
        if ((request.Found & Readable) != 0)
            return Receive(0, out _, 1, Peek) == 0 ? null : Pipe;
        if ((request.Found & HungUp) != 0)
            return null;
        return isInCi && OperatingSystem.IsLinux() && IsRunnersPipe() ? null : Pipe;
    }

    private static string? PathOfFile() =>
        OperatingSystem.IsLinux() && TargetOf("/proc/self/fd/0") is { } path && File.Exists(path) ? path : null;

    /// <summary>The other end of a shell pipeline is a sibling process. The other end of a runner's pipe is an ancestor.</summary>
    private static bool IsRunnersPipe()
    {
        try
        {
            var pipe = TargetOf("/proc/self/fd/0") ?? "";
            if (pipe.StartsWith("socket:", StringComparison.Ordinal))
                return true;
            for (var id = ParentProcess.Id.ToString(CultureInfo.InvariantCulture); id != "0"; id = FieldOf($"/proc/{id}/status", "PPid:"))
            {
                var ends = Directory.EnumerateFileSystemEntries($"/proc/{id}/fd").Where(link => TargetOf(link) == pipe);
                if (ends.Any(link => IsForWriting($"/proc/{id}/fdinfo/{System.IO.Path.GetFileName(link)}")))
                    return true;
            }
        }
        catch (Exception hidden) when (hidden is IOException or UnauthorizedAccessException)
        {
            // The ancestor belongs to another user.
        }

        return false;
    }

    public static bool IsForWriting(string info) => (Convert.ToInt32(FieldOf(info, "flags:"), 8) & AccessModes) == WriteOnly;

    private static string FieldOf(string file, string name) =>
        File.ReadLines(file).FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal))?[name.Length..].Trim() ?? "0";

    private static string? TargetOf(string link) => new FileInfo(link).LinkTarget;

    [LibraryImport("libc", EntryPoint = "poll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Poll(ref PollRequest requests, nuint count, int timeout);

    [LibraryImport("libc", EntryPoint = "recv")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Receive(int socket, out byte buffer, nuint length, int flags);

    [LibraryImport("kernel32", EntryPoint = "GetStdHandle")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial nint GetStandardHandle(int device);

    /// <summary><c>struct pollfd</c> of the C library.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private record struct PollRequest(int File, short Wanted, short Found);
}
