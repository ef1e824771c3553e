using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Approvals.Client.Pins;

/// <summary>Opens files as a command would, and without blocking.</summary>
internal static partial class RegularFile
{
    /// <summary>False for a directory, a named pipe and a device.</summary>
    public static bool Exists(string path)
    {
        if (!File.Exists(path))
            return false;
        var fullPath = Path.GetFullPath(path);
        var isDevice = fullPath.StartsWith("/dev/", StringComparison.Ordinal)
            && !fullPath.StartsWith("/dev/shm/", StringComparison.Ordinal);
        if (isDevice || fullPath.StartsWith("/proc/", StringComparison.Ordinal))
            return false;
        try
        {
            using var file = Open(path);
            return RandomAccess.GetLength(file) >= 0;
        }
        catch (NotSupportedException)
        {
            return false;
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return true;
        }
    }

    /// <returns>The first bytes of a file; null if it cannot be read.</returns>
    public static byte[]? ReadStart(string path, int maxLength)
    {
        try
        {
            using var file = Open(path);
            var bytes = new byte[Math.Min(maxLength, RandomAccess.GetLength(file))];
            var length = 0;
            while (length < bytes.Length && RandomAccess.Read(file, bytes.AsSpan(length), length) is > 0 and var count)
                length += count;
            return bytes[..length];
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>The runtime would block on a named pipe, and would resolve <c>link/..</c> to another file than the command opens.</summary>
    /// <exception cref="NotSupportedException">The path is a directory.</exception>
    public static SafeFileHandle Open(string path)
    {
        if (Directory.Exists(path))
            throw new NotSupportedException();
        if (OperatingSystem.IsWindows())
            return File.OpenHandle(path);
        var readWithoutBlocking = OperatingSystem.IsLinux() ? 0x800 : 0x4;
        var descriptor = OpenFile(path, readWithoutBlocking);
        return descriptor < 0
            ? throw new IOException(Marshal.GetLastPInvokeErrorMessage())
            : new SafeFileHandle(descriptor, ownsHandle: true);
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int OpenFile(string path, int flags);
}
