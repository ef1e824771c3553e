using System.Buffers.Binary;

namespace Approvals.Common.Pictures;

/// <summary>The format and dimensions that a PNG or JPEG file declares. Its pixels are never decoded.</summary>
/// <param name="Format"><c>png</c> or <c>jpeg</c>.</param>
public sealed record PictureHeader(string Format, int Width, int Height)
{
    public const int MaxSide = 10_000;

    /// <summary>The limit for all pictures of a request on one page. Small files can declare more than a browser has memory for.</summary>
    public const int MaxPixels = 25_000_000;

    public bool IsDisplayable => Width is > 0 and <= MaxSide && Height is > 0 and <= MaxSide && Pixels <= MaxPixels;

    public long Pixels => (long)Width * Height;

    public string DataUrlPrefix => $"data:image/{Format};base64,";

    /// <summary>The signature, followed by the length and name of the IHDR chunk.</summary>
    private static ReadOnlySpan<byte> PngStart => [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A, 0, 0, 0, 13, 0x49, 0x48, 0x44, 0x52];

    /// <returns>Null if the bytes do not start with the header of a PNG or JPEG file.</returns>
    public static PictureHeader? Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.StartsWith(PngStart))
            return ReadPng(bytes[PngStart.Length..]);
        return bytes is [0xFF, 0xD8, ..] ? ReadJpeg(bytes[2..]) : null;
    }

    private static PictureHeader? ReadPng(ReadOnlySpan<byte> chunk)
    {
        if (chunk.Length < 8)
            return null;
        return new PictureHeader("png", BinaryPrimitives.ReadInt32BigEndian(chunk), BinaryPrimitives.ReadInt32BigEndian(chunk[4..]));
    }

    private static PictureHeader? ReadJpeg(ReadOnlySpan<byte> segments)
    {
        const int ShortestFrameHeader = 9;
        while (segments.Length >= ShortestFrameHeader && segments[0] == 0xFF)
        {
            var marker = segments[1];
            // Browsers display baseline, extended and progressive frames.
            if (marker is 0xC0 or 0xC1 or 0xC2)
                return new PictureHeader("jpeg", Width: ReadUInt16(segments[7..]), Height: ReadUInt16(segments[5..]));
            var isPadding = marker == 0xFF;
            var isTableOrMetadata = marker is 0xC4 or 0xDB or 0xDD or (>= 0xE0 and <= 0xEF) or 0xFE;
            if (!isPadding && !isTableOrMetadata)
                return null;
            var length = isPadding ? 1 : 2 + ReadUInt16(segments[2..]);
            segments = segments[Math.Min(length, segments.Length)..];
        }

        return null;
    }

    private static int ReadUInt16(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt16BigEndian(bytes);
}
