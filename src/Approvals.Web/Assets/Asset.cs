using System.IO.Compression;

namespace Approvals.Web.Assets;

/// <summary>A static file. It never changes, so it is compressed only once, and more strongly than pages are.</summary>
internal sealed record Asset(byte[] Content, string MediaType)
{
    /// <summary>The two highest levels take ten times as long.</summary>
    private const int Quality = 9;

    /// <summary>A window above 64 KiB makes Brotli allocate large tables for each file, which takes ten times as long.</summary>
    private const int WindowLog2 = 16;

    private readonly Lazy<byte[]> compressed = new(() => Compress(Content));

    public IResult ToResponse(HttpContext context)
    {
        var headers = context.Response.Headers;
        headers.CacheControl = "public, max-age=31536000, immutable";
        var isText = MediaType.StartsWith("text/", StringComparison.Ordinal);
        var acceptsBrotli = context.Request.GetTypedHeaders().AcceptEncoding.Any(coding => coding.Value == "br" && coding.Quality != 0);
        if (!isText || !acceptsBrotli)
            return Results.Bytes(Content, MediaType);
        headers.ContentEncoding = "br";
        headers.Vary = "Accept-Encoding";
        return Results.Bytes(compressed.Value, MediaType);
    }

    private static byte[] Compress(byte[] content)
    {
        using var output = new MemoryStream();
        using (var brotli = new BrotliStream(output, new BrotliCompressionOptions { Quality = Quality, WindowLog2 = WindowLog2 }))
            brotli.Write(content);
        return output.ToArray();
    }
}
