using Approvals.Application.Evidence;

namespace Approvals.Application.Tests.Evidence;

public sealed class OverflowBufferTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(6)]
    public async Task Buffer_returns_what_was_written_in_order(int mebibytes)
    {
        var chunks = Enumerable.Range(1, mebibytes).Select(number => Enumerable.Repeat((byte)number, 1 << 20).ToArray()).ToList();
        await using var buffer = new OverflowBuffer();
        foreach (var chunk in chunks)
            await buffer.WriteAsync(chunk, CancellationToken.None);

        using var copy = new MemoryStream();
        await buffer.CopyToAsync(copy, CancellationToken.None);

        copy.ToArray().AsSpan().SequenceEqual(chunks.SelectMany(chunk => chunk).ToArray()).ShouldBeTrue();
    }
}
