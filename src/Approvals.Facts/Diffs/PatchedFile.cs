using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Approvals.Facts.Diffs;

/// <summary>What the header and the hunks of a unified diff say about one file.</summary>
internal sealed partial class PatchedFile
{
    private const string NoFile = "/dev/null";

    private string? oldName;
    private string? newName;
    private string? oldMode;
    private string? newMode;
    private bool isCreated;
    private bool isCopy;
    private bool mayBeCreated;
    private bool mayBeDeleted;

    public string? Name => IsDeleted ? oldName : newName;

    /// <summary>True if the file is a Kubernetes object in the output of <c>kubectl diff</c>.</summary>
    public bool IsObject { get; private set; }

    /// <summary>The line ending to which lines change; null if none does.</summary>
    public string? NewLineEnding { get; set; }

    public bool IsDeleted { get; private set; }

    public bool IsRenamed { get; private set; }

    public bool IsBinary { get; set; }

    public bool ChangesMode => oldMode is not null;

    public bool HasName => (newName ?? oldName) is not null;

    public int Added { get; set; }

    public int Removed { get; set; }

    /// <summary>Such as <c>run.sh (mode 100644 → 100755, +2 −1)</c>.</summary>
    public string Heading
    {
        get
        {
            string?[] notes =
            [
                IsDeleted ? "deleted" : isCreated ? $"new {Noun}" : null,
                IsDeleted || isCreated || oldName == newName ? null : $"{(IsRenamed ? "renamed from" : isCopy ? "copied from" : "from")} {oldName}",
                ChangesMode ? $"mode {oldMode} → {newMode}" : null,
                IsBinary ? "binary" : null,
                NewLineEnding is null ? null : $"line endings change to {NewLineEnding}",
                Added + Removed > 0 ? string.Create(CultureInfo.InvariantCulture, $"+{Added:N0} −{Removed:N0}") : null,
            ];
            return string.Join(", ", notes.OfType<string>()) is { Length: > 0 } text ? $"{Name} ({text})" : $"{Name}";
        }
    }

    private string Noun => newMode switch
    {
        "120000" => "symbolic link",
        "100755" => "executable file",
        _ => IsObject ? "object" : "file",
    };

    /// <summary>Reads the names after <c>diff --git</c>. They are equal unless later headers name a rename or copy.</summary>
    public void ReadGitNames(string names)
    {
        var middle = names.Length / 2;
        if (names.Length > 2 && names[middle] == ' ' && NameOf(names[..middle]) is var name && name == NameOf(names[(middle + 1)..]))
            oldName = newName = name;
    }

    /// <summary>Reads the names after <c>---</c> and <c>+++</c>.</summary>
    public void ReadNames(DiffFileName before, DiffFileName after)
    {
        mayBeCreated = Epoch().IsMatch(before.Time);
        mayBeDeleted = Epoch().IsMatch(after.Time);
        isCreated |= before.Path == NoFile;
        IsDeleted |= after.Path == NoFile;
        if (!IsRenamed && !isCopy)
            (oldName, newName) = (NameOf(before.Path), NameOf(after.Path));
        if (KubectlPath().Match(oldName ?? "") is { Success: true } live
            && KubectlPath().Match(newName ?? "") is { Success: true } merged)
        {
            IsObject = true;
            oldName = live.Groups["name"].Value;
            newName = merged.Groups["name"].Value;
        }
    }

    /// <summary>
    /// Reads a hunk's header. <c>diff -N</c> and <c>kubectl diff</c> compare with an empty file instead of <c>/dev/null</c>.
    /// </summary>
    public void ReadHunk(string header)
    {
        isCreated |= (mayBeCreated || IsObject) && header.StartsWith("@@ -0,0 ", StringComparison.Ordinal);
        IsDeleted |= (mayBeDeleted || IsObject) && header.EndsWith(" +0,0 @@", StringComparison.Ordinal);
    }

    /// <returns>False if the line is not one of Git's extended headers.</returns>
    public bool ReadHeader(string line)
    {
        if (After("old mode ") is { } before)
            oldMode = before;
        else if (After("new mode ") is { } after)
            newMode = after;
        else if (After("new file mode ") is { } mode)
            (isCreated, newMode) = (true, mode);
        else if (After("deleted file mode ") is not null)
            IsDeleted = true;
        else if (After("rename from ") is { } source)
            (IsRenamed, oldName) = (true, Unquote(source));
        else if (After("copy from ") is { } original)
            (isCopy, oldName) = (true, Unquote(original));
        else if ((After("rename to ") ?? After("copy to ")) is { } target)
            newName = Unquote(target);
        else
            return (After("index ") ?? After("similarity index ") ?? After("dissimilarity index ")) is not null;
        return true;

        string? After(string prefix) => line.StartsWith(prefix, StringComparison.Ordinal) ? line[prefix.Length..] : null;
    }

    /// <summary>Removes the prefix that Git adds to a path.</summary>
    private static string NameOf(string text) => Unquote(text) is var name && name is ['a' or 'b', '/', ..] ? name[2..] : name;

    /// <summary>Git quotes a path with unusual characters, and writes the bytes of non-ASCII characters in octal. Other escapes stay visible.</summary>
    private static string Unquote(string text)
    {
        if (text is not ['"', .. var quoted, '"'])
            return text;
        var source = Encoding.UTF8.GetBytes(quoted);
        var bytes = new List<byte>();
        for (var at = 0; at < source.Length; at++)
        {
            if (source.AsSpan(at) is [(byte)'\\', >= (byte)'2' and <= (byte)'3' and var high, >= (byte)'0' and <= (byte)'7' and var middle, >= (byte)'0' and <= (byte)'7' and var low, ..])
            {
                bytes.Add((byte)((high - '0') * 64 + (middle - '0') * 8 + low - '0'));
                at += 3;
            }
            else
            {
                bytes.Add(source[source.AsSpan(at) is [(byte)'\\', (byte)'\\' or (byte)'"', ..] ? ++at : at]);
            }
        }

        return Encoding.UTF8.GetString([.. bytes]);
    }

    /// <summary>The time that <c>diff -N</c> gives a missing file, in any time zone.</summary>
    [GeneratedRegex(
        @"\A(1970-01-01|1969-12-31|Thu Jan  1 [0-9:]{8} 1970|Wed Dec 31 [0-9:]{8} 1969)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Epoch();

    [GeneratedRegex(@"[/\\](LIVE|MERGED)-[0-9]+[/\\](?<name>[^/\\]+)\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex KubectlPath();
}
