namespace Approvals.Web.Assets;

/// <summary>Reads the scripts and job definitions that are embedded in this assembly.</summary>
internal static class EmbeddedText
{
    /// <summary>Lines end with a line feed even if the checkout has Windows line endings, which a shell would reject.</summary>
    public static string Read(string name)
    {
        using var reader = new StreamReader(typeof(EmbeddedText).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
