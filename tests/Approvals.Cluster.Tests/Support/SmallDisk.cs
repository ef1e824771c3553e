namespace Approvals.Cluster.Tests.Support;

/// <summary>A file system of a few megabytes in memory, which can be filled. Needs root.</summary>
internal sealed class SmallDisk : IDisposable
{
    public SmallDisk(int megabytes) => Shell.Run("mount", "-t", "tmpfs", "-o", $"size={megabytes}m,mode=755", "approvals-test", Path);

    public string Path { get; } = Directory.CreateTempSubdirectory("approvals-disk-").FullName;

    private string Filler => System.IO.Path.Combine(Path, "filler");

    /// <summary>Fills the remaining space with a file.</summary>
    public void Fill()
    {
        using var file = File.Create(Filler);
        var block = new byte[4096];
        try
        {
            while (true)
            {
                file.Write(block);
                file.Flush();
            }
        }
        catch (IOException)
        {
            // The disk is full.
        }
    }

    public void Free() => File.Delete(Filler);

    public void Dispose()
    {
        // A server in this process closes its files on its own thread, shortly after its test host is disposed.
        Shell.Run("umount", "--lazy", Path);
        Directory.Delete(Path);
    }
}
