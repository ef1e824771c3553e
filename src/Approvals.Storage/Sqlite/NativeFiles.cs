using System.Runtime.InteropServices;

namespace Approvals.Storage.Sqlite;

/// <summary>File operations that .NET does not offer.</summary>
internal static partial class NativeFiles
{
    private const int ReadAndWrite = 6;

    /// <summary>Checks permissions without opening the file, because closing it would release all of SQLite's locks on it.</summary>
    public static bool IsWritable(string path) =>
        OperatingSystem.IsWindows() ? !new FileInfo(path).IsReadOnly : Access(path, ReadAndWrite) == 0;

    /// <summary>Makes the renames in a folder durable. Like SQLite, it ignores failures, because some file systems lack this.</summary>
    public static void SyncFolder(string path)
    {
        if (OperatingSystem.IsWindows())
            return;
        var descriptor = Open(path, flags: 0);
        if (descriptor < 0)
            return;
        _ = Sync(descriptor);
        _ = Close(descriptor);
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Access(string path, int mode);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Sync(int descriptor);

    [LibraryImport("libc", EntryPoint = "close")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Close(int descriptor);
}
