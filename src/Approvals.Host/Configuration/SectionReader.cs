using System.Globalization;
using Approvals.Application;
using Approvals.Channels;
using Approvals.Common.Text;
using Microsoft.Extensions.Configuration.EnvironmentVariables;

namespace Approvals.Host.Configuration;

/// <summary>
/// Reads one section of the configuration, key by key. An absent key keeps its default, and an invalid value becomes an error under its full name. A
/// key that was not read is an error too, because a misspelt setting must not silently keep its default.
/// </summary>
/// <param name="parent">Null: this reader is at the root.</param>
public sealed class SectionReader(IConfigurationRoot root, string path, List<string> faults, SectionReader? parent = null) : ISettingsSection
{
    private const string FileSuffix = "_FILE";

    /// <summary>Sections at the root that the framework, the log and tests read.</summary>
    private static readonly string[] SectionsOfOthers = ["hostBuilder", "Kestrel", "Serilog", "Testing"];

    /// <summary>The keys that were read, by the path of their section. All readers of one configuration share it.</summary>
    private readonly Dictionary<string, HashSet<string>> keysRead = parent?.keysRead ?? new(StringComparer.OrdinalIgnoreCase);

    /// <summary>All readers of one configuration share it.</summary>
    private readonly List<string> unitWarnings = parent?.unitWarnings ?? [];

    /// <summary>One warning for each duration that was read without a unit.</summary>
    public IEnumerable<string> UnitWarnings => unitWarnings.Distinct(StringComparer.Ordinal);

    /// <summary>The last part of the path, as the configuration spells it.</summary>
    public string Name => path[(path.LastIndexOf(':') + 1)..];

    public bool Exists => root.GetSection(path).Exists();

    /// <summary>
    /// A warning about environment variables such as <c>Approval__Policies__0__MinApprovers</c>, whose section was not read; null when there are none. They
    /// are no errors, because other programs have variables there too.
    /// </summary>
    public string? EnvironmentWarning => UnreadSections(isEnvironment: true) is { Count: > 0 } unread
        ? $"Environment variables that start with {string.Join(" or ", unread.Select(section => section + "__"))} are ignored because they match no setting. Check their spelling."
        : null;

    public SectionReader Section(string key)
    {
        MarkRead(key);
        return new(root, PathOf(key), faults, this);
    }

    public IReadOnlyList<SectionReader> Children(string key)
    {
        var section = Section(key);
        return [.. root.GetSection(PathOf(key)).GetChildren().Select(child => section.Section(child.Key))];
    }

    /// <summary>Every value below the key, at any depth and exactly as it is set, with its path from the key.</summary>
    public IReadOnlyList<KeyValuePair<string, string?>> Leaves(string key)
    {
        MarkRead(key);
        var all = root.GetSection(PathOf(key)).AsEnumerable(makePathsRelative: true).ToList();
        return [.. all.Where(setting => setting.Value is not null || !HasChildren(setting.Key))];

        bool HasChildren(string name) => all.Exists(other => other.Key.StartsWith(name + ":", StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>The text without white space around it, which files and scripts leave there by accident.</summary>
    public string? Text(string key) => Exact(key)?.Trim();

    /// <summary>
    /// A text, exactly as it is set, that may also be the content of a file, whose path is in <c>KEY_FILE</c>. If both are set, the later source wins.
    /// </summary>
    public string? Secret(string key)
    {
        var direct = Exact(key);
        var file = Text(key + FileSuffix);
        if (file is null || (direct is not null && RankOf(key) > RankOf(key + FileSuffix)))
            return direct;
        try
        {
            return NonEmpty(TextFile.Read(file).TrimEnd('\r', '\n'));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            AddError(key + FileSuffix, $"points to '{file}', which cannot be read: {fault.Message.TrimEnd('.')}");
            return direct;
        }
    }

    /// <param name="longest">Null: <see cref="Common.Text.Duration.Longest"/>.</param>
    public TimeSpan? Duration(string key, TimeSpan? longest = null)
    {
        var limit = longest ?? Common.Text.Duration.Longest;
        return Parsed(key, string.Create(CultureInfo.InvariantCulture, $"a duration of at most {limit.TotalDays:0}d, such as 30s, 5m, 1h, 00:30:00 or a number of milliseconds"), text =>
            ToDuration(key, text, limit));
    }

    /// <summary>A <see cref="List"/> of durations.</summary>
    public IReadOnlyList<TimeSpan> Durations(string key)
    {
        var durations = new List<TimeSpan>();
        foreach (var text in List(key))
        {
            if (ToDuration(key, text, Common.Text.Duration.Longest) is { } duration)
                durations.Add(duration);
            else
                AddInvalidValue(key, text, "a duration such as 30s, 5m or 1h");
        }

        return durations;
    }

    /// <summary>A duration that must be more than 0.</summary>
    public TimeSpan? PositiveDuration(string key)
    {
        var value = Duration(key);
        if (value == TimeSpan.Zero)
            AddError(key, "must be greater than 0");
        return value;
    }

    public bool? Flag(string key) => Parsed(key, "true or false", text => bool.TryParse(text, out var value) ? value : (bool?)null);

    public int? Integer(string key, int least, int most) => Parsed(key, $"an integer from {least} to {most}", text =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value >= least && value <= most ? value : (int?)null);

    /// <summary>An absolute http or https address. The error message does not contain the value, because some addresses are secrets.</summary>
    public Uri? Url(string key) => ToUrl(key, Text(key));

    public Uri? SecretUrl(string key) => ToUrl(key, Secret(key));

    /// <summary>A list: numbered keys, or one value separated by commas.</summary>
    public IReadOnlyList<string> List(string key)
    {
        var joined = Text(key);
        var values = root.GetSection(PathOf(key)).GetChildren().Select(child => NonEmpty(child.Value)?.Trim()).OfType<string>().ToList();
        return values.Count > 0 || joined is null
            ? values
            : joined.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    public void AddError(string key, string message) => faults.Add($"{PathOf(key)} {message}.");

    /// <summary>Reports an invalid value. The message includes the value, so do not use this for secrets.</summary>
    /// <param name="expected">A noun phrase that describes the valid values, such as "an email address".</param>
    public void AddInvalidValue(string key, string value, string expected) => AddError(key, $"has an invalid value: '{value}'. Expected {expected}");

    /// <summary>
    /// Adds an error for every key that was not read in a section that was, and for every section that was not read. It is called once, after everything
    /// was read. <see cref="EnvironmentWarning"/> has the sections of the environment.
    /// </summary>
    /// <param name="shared">A section in which others read keys too.</param>
    public void AddErrorsForUnreadKeys(string shared)
    {
        foreach (var (section, keys) in keysRead.Where(entry => entry.Key.Length > 0 && entry.Key != shared))
        {
            foreach (var child in root.GetSection(section).GetChildren().Where(child => !keys.Contains(child.Key)))
                faults.Add($"{child.Path} is not a known setting. Valid settings in {section}: {string.Join(", ", keys.Where(key => !key.EndsWith(FileSuffix, StringComparison.Ordinal)))}.");
        }

        foreach (var section in UnreadSections(isEnvironment: false))
            faults.Add($"{section} is not a known section. Valid top-level names: {string.Join(", ", keysRead[""])}.");
    }

    ISettingsSection ISettingsSection.Section(string key) => Section(key);

    IReadOnlyList<ISettingsSection> ISettingsSection.Children(string key) => Children(key);

    T ISettingsSection.Choice<T>(string key, T fallback) => SectionVocabulary.Choice(this, key, fallback);

    Uri? ISettingsSection.AuthorityUrl(string key) => AuthoritySection.AuthorityUrl(this, key);

    /// <summary>Single keys at the root are left out, because the framework reads many, and the options of commands are there too.</summary>
    private List<string> UnreadSections(bool isEnvironment) =>
    [
        .. root.Providers.Where(provider => (provider is EnvironmentVariablesConfigurationProvider) == isEnvironment)
            .SelectMany(provider => provider.GetChildKeys([], null).Where(key => provider.GetChildKeys([], key).Any()))
            .Except([.. keysRead[""], .. SectionsOfOthers, ""], StringComparer.OrdinalIgnoreCase)
            // The framework reads the variables with these prefixes as settings without the prefix.
            .Where(key => !key.StartsWith("DOTNET_", StringComparison.OrdinalIgnoreCase) && !key.StartsWith("ASPNETCORE_", StringComparison.OrdinalIgnoreCase)),
    ];

    private string? Exact(string key)
    {
        MarkRead(key);
        return NonEmpty(root[PathOf(key)]);
    }

    private void MarkRead(string key)
    {
        if (!keysRead.TryGetValue(path, out var keys))
            keysRead[path] = keys = new(StringComparer.OrdinalIgnoreCase);
        keys.Add(key);
    }

    private string PathOf(string key) => path.Length == 0 ? key : ConfigurationPath.Combine(path, key);

    private T? Parsed<T>(string key, string expected, Func<string, T?> parse)
        where T : struct
    {
        if (Text(key) is not { } text)
            return null;
        var value = parse(text);
        if (value is null)
            AddInvalidValue(key, text, expected);
        return value;
    }

    private TimeSpan? ToDuration(string key, string text, TimeSpan longest)
    {
        if (!Common.Text.Duration.TryParse(text, longest, out var value))
            return null;
        // The legacy variables are defined in milliseconds.
        var isLegacy = root.Providers.ElementAtOrDefault(RankOf(key)) is LegacyEnvironmentVariables;
        if (Common.Text.Duration.LacksUnit(text) && !isLegacy)
        {
            unitWarnings.Add(
                $"{PathOf(key)} has the value {text} without a unit, which means {text} ms. "
                + $"Write {text}s for seconds, {text}m for minutes, or {text}ms to keep the value.");
        }

        return value;
    }

    private Uri? ToUrl(string key, string? text)
    {
        if (text is null)
            return null;
        if (Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https")
            return url;
        AddError(key, "is not an absolute http or https URL");
        return null;
    }

    private int RankOf(string key)
    {
        var providers = root.Providers.ToList();
        return providers.FindLastIndex(provider => provider.TryGet(PathOf(key), out var value) && !string.IsNullOrEmpty(value));
    }

    private static string? NonEmpty(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;
}
