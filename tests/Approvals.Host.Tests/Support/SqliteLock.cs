using Approvals.Testing;

namespace Approvals.Host.Tests.Support;

internal static class SqliteLock
{
    /// <summary>After a host is disposed, its own thread can still be closing the database. It releases the lock last.</summary>
    public static Task WaitForReleaseAsync(string database) => Eventually.Async(() => IsFree(database + ".lock"));

    private static bool IsFree(string file)
    {
        try
        {
            if (File.Exists(file))
                File.Open(file, FileMode.Open, FileAccess.ReadWrite, FileShare.None).Dispose();
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
