using System.Diagnostics.CodeAnalysis;
using System.IO.Compression;
using System.IO.Pipelines;
using System.Security.Cryptography;
using System.Text;

namespace Approvals.Application.Evidence;

/// <summary>Writes a ZIP archive to a response, and records the hash of each file.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Disposing a ZipArchive completes it, which only FinishAsync may do.")]
internal sealed class EvidenceArchive
{
    // ZipArchive also writes synchronously, which a response forbids. This pipe never blocks, and is drained after each entry.
    private readonly Pipe buffer = new(new PipeOptions(pauseWriterThreshold: 0));
    private readonly List<EvidenceFile> files = [];
    private readonly ZipArchive zip;
    private readonly Stream response;

    public EvidenceArchive(Stream response)
    {
        this.response = response;
        zip = new ZipArchive(buffer.Writer.AsStream(leaveOpen: true), ZipArchiveMode.Create);
    }

    public IReadOnlyList<EvidenceFile> Files => files;

    public Task AddLinesAsync(string name, IReadOnlyList<string> lines, CancellationToken cancellationToken) => AddAsync(
        name, lines.Count,
        async entry =>
        {
            foreach (var line in lines)
                await entry.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"), cancellationToken);
        },
        cancellationToken);

    public async Task AddAsync(string name, long records, Func<Stream, Task> write, CancellationToken cancellationToken)
    {
        using var hash = SHA256.Create();
        var file = await zip.CreateEntry(name, CompressionLevel.Optimal).OpenAsync(cancellationToken);
        await using (var entry = new CryptoStream(file, hash, CryptoStreamMode.Write))
            await write(entry);
        files.Add(new EvidenceFile(name, records, Convert.ToHexStringLower(hash.Hash!)));
        await SendAsync(cancellationToken);
    }

    /// <summary>Adds the manifest and completes the archive.</summary>
    public async Task FinishAsync(string name, string manifest, CancellationToken cancellationToken)
    {
        await AddLinesAsync(name, [manifest], cancellationToken);
        await zip.DisposeAsync();
        await SendAsync(cancellationToken);
    }

    private async Task SendAsync(CancellationToken cancellationToken)
    {
        await buffer.Writer.FlushAsync(cancellationToken);
        if (!buffer.Reader.TryRead(out var read))
            return;
        foreach (var segment in read.Buffer)
            await response.WriteAsync(segment, cancellationToken);
        buffer.Reader.AdvanceTo(read.Buffer.End);
    }
}
