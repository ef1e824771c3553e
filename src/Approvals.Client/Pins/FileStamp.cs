using System.Runtime.InteropServices;

namespace Approvals.Client.Pins;

/// <summary>Describes a file by its size and change time, which does not require reading it.</summary>
internal static partial class FileStamp
{
    private const string Prefix = "size ";
    private const int WorkingDirectory = -100;
    private const uint BasicStatistics = 0x7ff;

    private static bool hasStatx = OperatingSystem.IsLinux();

    public static bool IsStamp(string digest) => digest.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Follows links. Unlike the modification time, the change time cannot be preserved by <c>cp -p</c> or <c>rsync</c>.</summary>
    public static string Of(string path)
    {
        if (TryRead(path, out var status))
            return $"{Prefix}{status.Size} {status.ChangeSeconds}.{status.ChangeNanoseconds}";
        return TargetOf(path) is { } file ? $"{Prefix}{file.Length} {file.LastWriteTimeUtc.Ticks} {file.CreationTimeUtc.Ticks}" : Prefix;
    }

    /// <returns>0 if there is no such file.</returns>
    public static long LengthOf(string path) => TargetOf(path)?.Length ?? 0;

    private static FileInfo? TargetOf(string path)
    {
        try
        {
            var file = new FileInfo(path);
            var target = file.LinkTarget is null ? file : (FileInfo?)file.ResolveLinkTarget(returnFinalTarget: true);
            return target?.Exists == true ? target : null;
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static bool TryRead(string path, out Status status)
    {
        status = default;
        try
        {
            return hasStatx && Statx(WorkingDirectory, path, 0, BasicStatistics, out status) == 0;
        }
        catch (EntryPointNotFoundException)
        {
            hasStatx = false;
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Statx(int directory, string path, int flags, uint mask, out Status status);

    /// <summary><c>struct statx</c>, which has the same layout on every architecture.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private struct Status
    {
        [FieldOffset(40)]
        public long Size;

        [FieldOffset(96)]
        public long ChangeSeconds;

        [FieldOffset(104)]
        public uint ChangeNanoseconds;
    }
}
