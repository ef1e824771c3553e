using System.Buffers.Text;
using System.Text;
using System.Text.RegularExpressions;
using Approvals.Facts.Diffs;

namespace Approvals.Facts.Secrets;

/// <summary>
/// Masks Secret data in text that is not valid YAML, such as a diff or a Helm template. Indentation alone does not prove what the text is, so only a
/// value that is a single run of <c>[A-Za-z0-9+/=._-]</c> is masked, except at the top level of a YAML file in a diff.
/// </summary>
internal sealed partial class SecretLines
{
    /// <summary>In a diff, the indentation includes the sign.</summary>
    private const int TopLevel = 1;

    private readonly List<(int Start, int Length)> secrets = [];

    // The state of the current document or hunk. The kind can follow the data, so values are collected until the end.
    private readonly List<Value> values = [];
    private readonly Dictionary<int, bool> isSecretAt = [];
    private readonly HashSet<int> secretTypes = [];
    private (int Indent, bool IsStringData)? data;
    private int? blockScalar;

    /// <summary>True until a hunk shows which top-level key its lines belong to.</summary>
    private bool isParentUnknown;

    // The state of the current file of a diff.
    private bool isInHunk;
    private bool isYamlFile;
    private bool fileHasSecret;

    public static string Mask(string text, SecretMarkers markers)
    {
        var reader = new SecretLines();
        for (var line = Line().Match(text); line.Success; line = line.NextMatch())
            reader.Read(line);
        reader.EndDocument();
        var masked = new StringBuilder();
        var next = 0;
        foreach (var (start, length) in reader.secrets)
        {
            masked.Append(text, next, start - next).Append(markers.For(text.Substring(start, length)));
            next = start + length;
        }

        return masked.Append(text, next, text.Length - next).ToString();
    }

    private void Read(Match line)
    {
        if (line.Groups["file"] is { Success: true } file)
        {
            EndDocument();
            isInHunk = false;
            isYamlFile = YamlFile().IsMatch(DiffFileName.Parse(file.Value).Path);
            fileHasSecret = file.ValueSpan.Contains("secret", StringComparison.OrdinalIgnoreCase);
        }
        else if (line.Groups["hunk"] is { Success: true } hunk)
        {
            StartHunk(hunk.Value.Trim());
        }
        else if (line.Groups["separator"].Success)
        {
            EndDocument();
        }
        else
        {
            ReadContent(line);
        }
    }

    /// <param name="parent">The preceding top-level line, which Git repeats in the header of a hunk.</param>
    private void StartHunk(string parent)
    {
        isInHunk = true;
        blockScalar = null;
        if (parent.Length == 0 && data is not null)
            return;
        fileHasSecret |= isSecretAt.GetValueOrDefault(TopLevel);
        EndDocument();
        isParentUnknown = parent.Length == 0;
        data = parent is "data:" or "stringData:" ? (TopLevel, parent == "stringData:") : null;
    }

    private void ReadContent(Match line)
    {
        var indent = line.Groups["indent"].Length;
        var key = line.Groups["key"];
        var word = line.Groups["word"];
        var isInBlock = indent > blockScalar;
        if (!isInBlock && !key.Success)
            return;
        if (isInBlock || indent > data?.Indent)
        {
            var rest = isInBlock ? line.Groups["content"] : line.Groups["rest"];
            var opensBlock = !isInBlock && rest.ValueSpan is ['|' or '>', ..];
            blockScalar = isInBlock ? blockScalar : opensBlock ? indent : null;
            var isData = isInHunk && isYamlFile && data is { Indent: TopLevel };
            var text = isData && !opensBlock && !Reference().IsMatch(rest.ValueSpan) ? rest : null;
            values.Add(new Value(data, word.Success && !(isInBlock && text is not null) ? word : null, text));
            return;
        }

        blockScalar = null;
        isParentUnknown &= indent > TopLevel;
        data = key.Value is "data" or "stringData" && !word.Success ? (indent, key.Value == "stringData") : null;
        if (key.Value == "kind")
            isSecretAt[indent] = word.Value == "Secret" && isSecretAt.GetValueOrDefault(indent, defaultValue: true);
        else if (key.Value == "type" && SecretType().IsMatch(word.ValueSpan))
            secretTypes.Add(indent);
        else if (isParentUnknown && word.Success)
            values.Add(new Value(null, word, null));
    }

    private void EndDocument()
    {
        foreach (var value in values)
        {
            if (SecretIn(value) is { Length: > 0 } secret)
                secrets.Add((secret.Index, secret.ValueSpan.TrimEnd().Length));
        }

        values.Clear();
        isSecretAt.Clear();
        secretTypes.Clear();
        data = null;
        blockScalar = null;
        isParentUnknown = false;
    }

    /// <summary>
    /// Without a kind, the type of the object, the name of the file or the form of the value must show that it is a secret.
    /// </summary>
    private Group? SecretIn(Value value)
    {
        var indent = value.Data?.Indent ?? TopLevel;
        var hasKind = isSecretAt.TryGetValue(indent, out var isSecret);
        if (hasKind && !isSecret)
            return null;
        var isCertain = hasKind || secretTypes.Contains(indent) || value.Data is { IsStringData: true };
        var isLikely = isInHunk && fileHasSecret && indent == TopLevel;
        var encoded = isInHunk && value.Word is { } word && IsEncoded(word.Value) ? word : null;
        if (value.Data is null)
            return isCertain || isLikely ? encoded : null;
        return isCertain ? value.Word ?? value.Text : isLikely ? value.Word : encoded;
    }

    /// <summary>
    /// True for the Base64 form of a text or of a random key. Many ordinary words are also valid Base64, but decode to neither.
    /// </summary>
    private static bool IsEncoded(string word) => word.Length >= 8 && Base64.IsValid(word)
        && (Array.TrueForAll(Convert.FromBase64String(word), code => code is >= 0x20 and < 0x7F or (byte)'\n' or (byte)'\r' or (byte)'\t')
            || word.Length >= 20 && word.Count(char.IsAsciiLetterUpper) * 5 >= word.Length && word.Any(char.IsAsciiLetterLower));

    /// <summary>The indentation includes the sign of a diff and the dash of a list entry.</summary>
    [GeneratedRegex(
        @"^\uFEFF?(\+\+\+ (?!/dev/null)(?<file>[^\t\r\n]*)|--- (?<file>[^\t\r\n]*)|diff (?<file>)|@@ -[0-9][^@\n]*@@(?<hunk>.*)"
        + @"|(?<separator>[-+ ]?\uFEFF?---[ \t]*(\r?$|#))|(?<indent>(?>[-+ \t]*))\uFEFF?(?=(?<content>[^\r\n]+))"
        + @"((?<key>(?>[A-Za-z0-9._-]+)):((?>[ \t]+)(?=(?<rest>[^\r\n]*))"
        + @"([""']?(?<word>(?>[A-Za-z0-9+/=._-]+))[""']?(?>[ \t]*)(\r?$|(?<=[ \t])#))?)?)?)",
        RegexOptions.ExplicitCapture | RegexOptions.Multiline,
        Timeout.Infinite)]
    private static partial Regex Line();

    /// <summary>kubectl diff names its files after the objects.</summary>
    [GeneratedRegex(@"\.ya?ml""?\z|[/\\]v1\.Secret\.", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex YamlFile();

    [GeneratedRegex(@"\A(Opaque\z|(bootstrap\.)?kubernetes\.io/)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex SecretType();

    /// <summary>An anchor, an alias, a comment, a template, a substitution, or the asterisks with which kubectl masks a value.</summary>
    [GeneratedRegex(@"\A([&*#]|'\*\*\*)|\{\{|\$[({]|[ \[{,]&\w", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Reference();

    /// <param name="Data">The enclosing <c>data</c> or <c>stringData</c>; null if the hunk starts below it.</param>
    /// <param name="Word">The value, if it is a single run.</param>
    /// <param name="Text">The rest of the line, if it cannot be code.</param>
    private sealed record Value((int Indent, bool IsStringData)? Data, Group? Word, Group? Text);
}
