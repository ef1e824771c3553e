using System.Text.RegularExpressions;
using Approvals.Channels;

namespace Approvals.Host.Configuration;

/// <summary>A configuration key, resolved to its setting in <see cref="SettingCatalog"/>.</summary>
/// <param name="Name">The setting's name as the catalog spells it, with the placeholders filled in.</param>
/// <param name="Suffix">Empty, a list index such as <c>:0</c>, or <c>_FILE</c>.</param>
internal sealed record SettingKey(SettingDescription Description, string Name, string Suffix)
{
    public const string FileSuffix = "_FILE";

    private const string Index = "N";

    /// <summary>Longest first, so that <c>NAME:PreviousSecret</c> is tried before <c>NAME:Secret</c>.</summary>
    private static readonly List<(SettingDescription Setting, string Start)> Catalog =
    [
        .. SettingCatalog.Tables.Values.SelectMany(table => table).OrderByDescending(setting => setting.Name.Length)
            .Select(setting => (setting, Fold(string.Concat(setting.Name.Split(':').TakeWhile(part => !IsPlaceholder(part)))))),
    ];

    private static readonly Syntax Exact = new(WithinParts: "", BetweenParts: ":", FreeName: "[^:]+", BeforeFile: "_");
    private static readonly Syntax Loose = new(WithinParts: "[_:]*", BetweenParts: "[_:]*", FreeName: ".+?", BeforeFile: "[_:]*");

    public string FullName => Name + Suffix;

    public bool IsFile => Suffix == FileSuffix;

    public bool IsListItem => Suffix.StartsWith(':');

    /// <summary>True only if the server is known to read the setting, and not as a secret.</summary>
    public bool IsPublic => IsRequested("") && !IsRequested(FileSuffix);

    /// <summary>Returns null unless the server reads this key.</summary>
    public static SettingKey? Parse(string key) => Find(key, Exact);

    /// <summary>Returns the setting that the key equals except for underscores, colons and letter case; null if there is none.</summary>
    public static SettingKey? Resembling(string key) => Find(key.Trim('_', ':'), Loose);

    /// <summary>Reduces a name to its letters and digits, in upper case.</summary>
    public static string Fold(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    public static bool IsPlaceholder(string part) => part.All(char.IsAsciiLetterUpper);

    private static SettingKey? Find(string key, Syntax syntax)
    {
        var folded = Fold(key);
        return Catalog.Where(entry => folded.StartsWith(entry.Start, StringComparison.Ordinal))
            .Select(entry => Match(entry.Setting, key, syntax))
            .FirstOrDefault(found => found is not null && (found.Suffix.Length == 0 || found.AcceptsSuffix()));
    }

    private static SettingKey? Match(SettingDescription setting, string key, Syntax syntax)
    {
        const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
        var parts = setting.Name.Split(':');
        var match = Regex.Match(key, syntax.PatternOf(parts), Options, Regex.InfiniteMatchTimeout);
        if (!match.Success)
            return null;
        var chosen = new Queue<string>(match.Groups["chosen"].Captures.Select(capture => capture.Value));
        var name = string.Join(':', parts.Select(part => IsPlaceholder(part) ? chosen.Dequeue() : part));
        if (match.Groups["item"] is { Success: true } item)
            return new SettingKey(setting, name, ":" + item.Value);
        return new SettingKey(setting, name, match.Groups["file"].Success ? FileSuffix : "");
    }

    private bool AcceptsSuffix() => IsRequested(IsFile ? FileSuffix : ":" + Index);

    private bool IsRequested(string suffix) => SettingProbe.RequestedKeys.Contains(
        string.Join(':', Description.Name.Split(':').Select(part => IsPlaceholder(part) ? Index : part)) + suffix);

    /// <summary>The regular expressions for the pieces of a key.</summary>
    private sealed record Syntax(string WithinParts, string BetweenParts, string FreeName, string BeforeFile)
    {
        public string PatternOf(string[] parts)
        {
            var name = string.Join(BetweenParts, parts.Select((part, at) => PatternOf(part, isLast: at == parts.Length - 1)));
            var suffix = IsPlaceholder(parts[^1]) ? "" : $"({BetweenParts}(?<item>[0-9]+)|{BeforeFile}(?<file>FILE))?";
            return $@"\A{name}{suffix}\z";
        }

        private string PatternOf(string part, bool isLast)
        {
            if (part == Index)
                return "(?<chosen>[0-9]+)";
            if (!IsPlaceholder(part))
                return string.Join(WithinParts, part.ToCharArray());
            // The last part can have parts of its own, because claims can be nested.
            return isLast ? "(?<chosen>.+)" : $"(?<chosen>{FreeName})";
        }
    }
}
