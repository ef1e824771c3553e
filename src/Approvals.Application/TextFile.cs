using System.Text;

namespace Approvals.Application;

/// <summary>Reads text files that people write: UTF-8, or UTF-16 with a byte order mark, as some editors save it.</summary>
public static class TextFile
{
    /// <summary>With the byte order mark, because a reader that finds one which its encoding does not have goes on with an encoding that replaces invalid bytes.</summary>
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <exception cref="IOException">The file cannot be read, or it has another encoding, whose letters would silently become others.</exception>
    public static string Read(string path)
    {
        using var file = File.OpenRead(path);
        return Read(file, path);
    }

    /// <param name="content">The file, from its beginning.</param>
    /// <param name="name">Names the file in the error.</param>
    /// <exception cref="IOException">As <see cref="Read(string)"/>.</exception>
    public static string Read(Stream content, string name)
    {
        try
        {
            using var reader = new StreamReader(content, Strict);
            return reader.ReadToEnd();
        }
        catch (DecoderFallbackException other)
        {
            throw new IOException($"{name} is not valid UTF-8. Save the file with UTF-8 encoding.", other);
        }
    }
}
