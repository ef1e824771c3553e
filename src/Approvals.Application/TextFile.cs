using Approvals.Common.Text;

namespace Approvals.Application;

/// <summary>Reads the server's text files with <see cref="StrictText"/>.</summary>
public static class TextFile
{
    /// <exception cref="IOException">The file cannot be read, is binary, or has an unsupported encoding.</exception>
    public static string Read(string path) => Read(File.OpenRead(path), path);

    /// <param name="content">The file, from its beginning. This method closes it.</param>
    /// <param name="name">The name of the file in errors.</param>
    /// <exception cref="IOException">The file cannot be read, is binary, or has an unsupported encoding.</exception>
    public static string Read(Stream content, string name)
    {
        using var bytes = new MemoryStream();
        using (content)
            content.CopyTo(bytes);
        try
        {
            return StrictText.Decode(bytes.ToArray(), name);
        }
        catch (FormatException invalid)
        {
            throw new IOException(invalid.Message, invalid);
        }
    }
}
