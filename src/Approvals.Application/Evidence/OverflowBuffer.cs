namespace Approvals.Application.Evidence;

/// <summary>Collects bytes in memory, and moves them to a temporary file once they exceed 4 MiB.</summary>
public sealed class OverflowBuffer : IAsyncDisposable
{
    private const int MaxBytesInMemory = 4 << 20;

    private Stream stream = new MemoryStream();

    public async Task WriteAsync(byte[] bytes, CancellationToken cancellationToken)
    {
        if (stream is MemoryStream memory && memory.Length + bytes.Length > MaxBytesInMemory)
        {
            var path = Path.GetTempFileName();
            stream = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0, FileOptions.Asynchronous);
            // The open file stays usable, and a killed server leaves no personal data behind.
            File.Delete(path);
            await stream.WriteAsync(memory.ToArray(), cancellationToken);
        }

        await stream.WriteAsync(bytes, cancellationToken);
    }

    public Task CopyToAsync(Stream destination, CancellationToken cancellationToken)
    {
        stream.Position = 0;
        return stream.CopyToAsync(destination, cancellationToken);
    }

    public ValueTask DisposeAsync() => stream.DisposeAsync();
}
