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
            const FileOptions options = FileOptions.Asynchronous | FileOptions.DeleteOnClose;
            stream = new FileStream(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, FileShare.None, bufferSize: 0, options);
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
