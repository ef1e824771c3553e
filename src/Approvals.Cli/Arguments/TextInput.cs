using System.Globalization;
using System.Text;

namespace Approvals.Cli.Arguments;

/// <summary>
/// Reads a text that people decide on or that a command works with. It is strict, because a text in another encoding would be read as other characters, and
/// people would approve these.
/// </summary>
internal static class TextInput
{
    /// <summary>The service takes 256 KiB, without the spaces with which people indent JSON.</summary>
    public const int MaxBytes = 1024 * 1024;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Those that a byte order mark tells. Editors of Windows write one, and so does its PowerShell.</summary>
    private static readonly Encoding[] Marked =
        [Utf8, new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true), new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true)];

    /// <summary>The name of a file argument in errors.</summary>
    public static string NameOf(string path) => path == "-" ? "Standard input" : path;

    /// <param name="name">The name of the input in errors.</param>
    /// <exception cref="UsageException">The input is larger than <paramref name="maxBytes"/>.</exception>
    public static byte[] ReadBytes(Stream stream, string name, int maxBytes)
    {
        // A pipe has no length, and neither has a device.
        if (stream.CanSeek && stream.Length > maxBytes)
            throw TooLarge(name, maxBytes, $"{Format(stream.Length)} bytes");
        using var bytes = new MemoryStream();
        var buffer = new byte[64 * 1024];
        while (stream.Read(buffer) is > 0 and var length)
        {
            if (bytes.Length + length > maxBytes)
                throw TooLarge(name, maxBytes, "larger");
            bytes.Write(buffer, 0, length);
        }

        return bytes.ToArray();
    }

    /// <summary>Returns the text without its byte order mark. Line endings are not changed.</summary>
    /// <param name="name">The name of the input in errors.</param>
    /// <exception cref="UsageException">The input is binary, or is neither UTF-8 nor UTF-16 with a byte order mark.</exception>
    public static string Decode(byte[] bytes, string name)
    {
        var marked = Array.Find(Marked, encoding => bytes.AsSpan().StartsWith(encoding.Preamble));
        try
        {
            var text = marked is null ? Utf8.GetString(bytes) : marked.GetString(bytes.AsSpan(marked.Preamble.Length));
            // NUL is a valid character, but it appears only in binary data and in text that is read in the wrong encoding.
            return text.Contains('\0', StringComparison.Ordinal) ? throw new DecoderFallbackException() : text;
        }
        catch (DecoderFallbackException)
        {
            throw new UsageException(GuessEncoding(bytes) is { } guess
                ? $"{name} is not UTF-8. It appears to be {guess}. Save it as UTF-8 and try again."
                : $"{name} is binary data, not text. Only UTF-8 and UTF-16 text is supported.");
        }
    }

    /// <returns>Null for binary data.</returns>
    private static string? GuessEncoding(byte[] bytes)
    {
        if (bytes is [0xFF, 0xFE, 0, 0, ..] or [0, 0, 0xFE, 0xFF, ..])
            return "UTF-32";
        if (bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..])
            return "malformed UTF-16";
        if (!bytes.Any(value => IsBinary((char)value)))
            return "Windows-1252";
        // In UTF-16, every second byte of ASCII text is zero.
        var isUtf16 = bytes.Length % 2 == 0 && !bytes.AsSpan().StartsWith(Utf8.Preamble) && bytes.AsSpan().Count((byte)0) >= bytes.Length / 4
            && !(Encoding.Unicode.GetString(bytes).Any(IsBinary) && Encoding.BigEndianUnicode.GetString(bytes).Any(IsBinary));
        return isUtf16 ? "UTF-16" : null;
    }

    private static bool IsBinary(char character) => character is < ' ' and not ('\t' or '\n' or '\f' or '\r' or '\e');

    private static UsageException TooLarge(string name, int maxBytes, string size) =>
        new($"{name} is too large: the limit is {Format(maxBytes)} bytes, and the input is {size}.") { IsTooLarge = true };

    private static string Format(long bytes) => bytes.ToString("N0", CultureInfo.InvariantCulture);
}
