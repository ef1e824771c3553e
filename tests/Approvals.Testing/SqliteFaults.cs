using System.Buffers.Binary;

namespace Approvals.Testing;

/// <summary>Damages a SQLite file that no process has open.</summary>
public static class SqliteFaults
{
    /// <param name="page">The page's number, starting at 1.</param>
    public static void ZeroPage(string path, long page)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite);
        var pageSize = new byte[2];
        RandomAccess.Read(file, pageSize, fileOffset: 16);
        var zeros = new byte[BinaryPrimitives.ReadUInt16BigEndian(pageSize)];
        RandomAccess.Write(file, zeros, (page - 1) * zeros.Length);
    }

    public static void Truncate(string path, long length)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        RandomAccess.SetLength(file, length);
    }
}
