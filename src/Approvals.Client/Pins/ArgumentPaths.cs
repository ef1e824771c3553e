namespace Approvals.Client.Pins;

/// <summary>Lists the paths that a word of a command line can mean. The caller keeps those that exist.</summary>
internal static class ArgumentPaths
{
    private static readonly string[] ValuePrefixes = ["@", "file://", "fileb://"];

    private static readonly char[] Separators = [.. ",;@()[]{}'\" \t\n"];

    /// <summary>The word itself, and the value of an option such as <c>--file=x</c> or <c>-fx</c>.</summary>
    public static IEnumerable<string> ValuesOf(string word)
    {
        var joined = word is ['-', not '-', _, ..] ? word[2..] : word;
        string[] values = [word, word.Split('=', 2)[^1], word.Split('=')[^1], joined];
        return values.SelectMany(WithoutPrefix).Where(value => value.Length > 0).Distinct(StringComparer.Ordinal);
    }

    /// <summary>The paths inside a longer value, such as <c>a.yaml,b.yaml</c>, <c>./out:/site</c> or <c>.read fix.sql</c>.</summary>
    public static IEnumerable<string> PartsOf(string word)
    {
        // In a sentence or a statement, a plain word is not meant as a path.
        var isText = word.Any(char.IsWhiteSpace);
        return word.Split(Separators)
            .Select(part => part.Split('=')[^1])
            .SelectMany(WithoutPrefix)
            .SelectMany(LocalSidesOf)
            .Where(part => part.Any(char.IsLetterOrDigit) && (!isText || LooksLikePath(part)))
            .Except(ValuesOf(word), StringComparer.Ordinal);
    }

    /// <summary>The option or variable whose value a word is or contains; empty if there is none.</summary>
    public static string OptionOf(string word, string previous)
    {
        if (word.Split('=') is [var name, _, ..])
            return name;
        return previous.StartsWith('-') && !previous.Contains('=', StringComparison.Ordinal) ? previous : "";
    }

    /// <summary>The paths that a shell would find for the wildcards <c>*</c> and <c>?</c>.</summary>
    public static IEnumerable<string> Expand(string path)
    {
        if (!HasWildcard(path))
            return [path];
        var name = Path.GetFileName(path);
        return Expand(Path.GetDirectoryName(path) ?? "").SelectMany(folder => EntriesOf(folder, name));
    }

    public static bool LooksLikePath(string text) => text.AsSpan().ContainsAny('.', '/');

    /// <summary>A plain word before a colon is a host, image or scheme. An absolute path after it is not on this machine.</summary>
    private static IEnumerable<string> LocalSidesOf(string part)
    {
        var sides = part.Split(':');
        if (sides.Length == 1 || LooksLikePath(sides[0]))
            yield return sides[0];
        foreach (var side in sides.Skip(1).Where(side => side is not ['/', not '/', ..]))
            yield return side.TrimStart('/');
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
