using System.Text;

namespace Approvals.Common.Text;

/// <summary>
/// Decodes the files that people supply: UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it.
/// <see cref="StreamReader"/> is not used, because it silently replaces invalid UTF-16, and people would approve other characters.
/// </summary>
public static class StrictText
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    private static readonly Encoding[] Encodings =
    [
        Utf8,
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
    ];

    /// <summary>Returns the text without its byte order mark. Line endings are not changed.</summary>
    /// <param name="name">The name of the input in errors.</param>
    /// <exception cref="FormatException">The input is binary, or has another encoding.</exception>
    public static string Decode(byte[] bytes, string name)
    {
        var marked = Array.Find(Encodings, encoding => bytes.AsSpan().StartsWith(encoding.Preamble));
        var content = bytes.AsSpan(marked?.Preamble.Length ?? 0);
        string text;
        try
        {
            text = (marked ?? Utf8).GetString(content);
        }
        catch (DecoderFallbackException)
        {
            throw NotText(name);
        }

        // NUL is a valid character, but it appears only in binary data and in text that is read in the wrong encoding.
        if (text.Contains('\0', StringComparison.Ordinal))
            throw NotText(name);
        return text;
    }

    private static FormatException NotText(string name) => new($"{name} is not valid UTF-8 text. Save it as UTF-8 and try again.");
}
