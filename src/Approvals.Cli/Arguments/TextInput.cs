using System.Globalization;
using Approvals.Common.Text;

namespace Approvals.Cli.Arguments;

/// <summary>Reads the CLI's input files, within a size limit and with <see cref="StrictText"/>.</summary>
internal static class TextInput
{
    /// <summary>The service takes 256 KiB, without the spaces with which people indent JSON.</summary>
    public const int MaxBytes = 1024 * 1024;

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
        try
        {
            return StrictText.Decode(bytes, name);
        }
        catch (FormatException invalid)
        {
            throw new UsageException(invalid.Message);
        }
    }

    private static UsageException TooLarge(string name, int maxBytes, string size) =>
        new($"{name} is too large: the limit is {Format(maxBytes)} bytes, and the input is {size}.") { IsTooLarge = true };

    private static string Format(long bytes) => bytes.ToString("N0", CultureInfo.InvariantCulture);
}
