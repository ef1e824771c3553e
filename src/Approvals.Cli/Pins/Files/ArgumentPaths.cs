namespace Approvals.Cli.Pins.Files;

/// <summary>Lists the paths that a word of a command line can mean. The caller keeps those that exist.</summary>
internal static class ArgumentPaths
{
    private static readonly string[] ValuePrefixes = ["@", "file://", "fileb://"];

    private static readonly char[] Separators = [.. "=,;@()[]{}'\" \t\n"];

    /// <summary>The word itself, and the value of an option such as <c>--file=x</c> or <c>-fx</c>.</summary>
    public static IEnumerable<string> ValuesOf(string word)
    {
        var joined = word is ['-', not '-', _, ..] ? word[2..] : word;
        string[] values = [word, word.Split('=', 2)[^1], word.Split('=')[^1], joined];
        return values.SelectMany(WithoutPrefix).Where(value => value.Length > 0).Distinct(StringComparer.Ordinal);
    }

    /// <summary>The paths inside a longer value, such as <c>a.yaml,b.yaml</c>, <c>./out:/site</c> or <c>.read fix.sql</c>.</summary>
    public static IEnumerable<string> PartsOf(string word) => word.Split(Separators)
        .SelectMany(WithoutPrefix)
        .SelectMany(part => part.Split(':').Where((side, index) => index == 0 || !side.StartsWith('/')))
        .Where(part => part.AsSpan().ContainsAny('.', '/') && part.Any(char.IsLetterOrDigit))
        .Except(ValuesOf(word), StringComparer.Ordinal);

    /// <summary>The paths that a shell would find for the wildcards <c>*</c> and <c>?</c>.</summary>
    public static IEnumerable<string> Expand(string path)
    {
        if (!HasWildcard(path))
            return [path];
        var name = Path.GetFileName(path);
        return Expand(Path.GetDirectoryName(path) ?? "").SelectMany(folder => EntriesOf(folder, name));
    }

    private static bool HasWildcard(string path) => path.AsSpan().ContainsAny('*', '?');

    private static IEnumerable<string> EntriesOf(string folder, string pattern)
    {
        var listed = folder.Length == 0 ? "." : folder;
        if (!Directory.Exists(listed))
            return [];
        if (!HasWildcard(pattern))
            return [Path.Combine(folder, pattern)];
        var options = new EnumerationOptions { AttributesToSkip = pattern.StartsWith('.') ? FileAttributes.None : FileAttributes.Hidden };
        return Directory.EnumerateFileSystemEntries(listed, pattern, options)
            .Select(entry => Path.Combine(folder, Path.GetFileName(entry)))
            .Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> WithoutPrefix(string value) => ValuePrefixes
        .Where(prefix => value.StartsWith(prefix, StringComparison.Ordinal))
        .Select(prefix => value[prefix.Length..])
        .Append(value);
}
