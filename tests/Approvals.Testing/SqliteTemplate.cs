namespace Approvals.Testing;

/// <summary>A SQLite database that is prepared once and then copied, because the migrations take longer than most tests.</summary>
/// <param name="prepare">Creates the database at this path, and closes its connections.</param>
public sealed class SqliteTemplate(Func<string, Task> prepare)
{
    private readonly Lazy<byte[]> content = new(() => Task.Run(() => CreateAsync(prepare)).GetAwaiter().GetResult());

    /// <returns>The path of the copy.</returns>
    public string CopyTo(string directory)
    {
        var file = Path.Combine(Directory.CreateDirectory(directory).FullName, "approvals.db");
        File.WriteAllBytes(file, content.Value);
        return file;
    }

    private static async Task<byte[]> CreateAsync(Func<string, Task> prepare)
    {
        var directory = Directory.CreateTempSubdirectory("approvals-template-");
        var file = Path.Combine(directory.FullName, "approvals.db");
        await prepare(file);
        if (File.Exists(file + "-wal"))
            throw new InvalidOperationException("The template is still open, so a copy would lack the commits in its WAL.");
        var bytes = await File.ReadAllBytesAsync(file);
        directory.Delete(recursive: true);
        return bytes;
    }
}
