using System.Globalization;
using Approvals.Channels;

namespace Approvals.Host.Configuration;

/// <summary>Lists the values that the server uses and their sources: first those that are set, and then the defaults.</summary>
internal sealed class EffectiveSettings(IConfigurationRoot configuration, ServiceSettings settings)
{
    private const string ConnectionString = "Database:ConnectionString";

    /// <summary>The names and prefixes of the settings that the web server, the log and OpenTelemetry read.</summary>
    private static readonly string[] OfFramework =
        ["urls", "http_ports", "https_ports", "environment", "AllowedHosts", "Kestrel:", "Serilog:", "Logging:", "Testing:", "OTEL_"];

    public IReadOnlyList<EffectiveSetting> List()
    {
        var configured = ConfiguredSetting.AllIn(configuration).ToList();
        var used = configured.Where(setting => !configured.Exists(other => Overrides(other, setting))).Select(Describe);
        var defaults = SettingCatalog.Tables.Values.SelectMany(table => table)
            .Where(setting => !setting.Name.Split(':').Any(SettingKey.IsPlaceholder))
            .Except(configured.Select(setting => setting.Key.Description))
            .Select(DescribeDefault)
            .OfType<EffectiveSetting>();
        return [.. Sorted(used.Concat(DescribeFramework())), .. Sorted(defaults)];
    }

    private static IEnumerable<EffectiveSetting> Sorted(IEnumerable<EffectiveSetting> lines) =>
        lines.OrderBy(line => line.Name, ConfigurationKeyComparer.Instance);

    private static bool IsOfFramework(string key) => OfFramework.Any(name => name[^1] is ':' or '_'
        ? key.StartsWith(name, StringComparison.OrdinalIgnoreCase)
        : key.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Chooses between two forms of one setting, as <see cref="SectionReader"/> does.</summary>
    private bool Overrides(ConfiguredSetting one, ConfiguredSetting other)
    {
        if (one == other || !one.Key.Name.Equals(other.Key.Name, StringComparison.OrdinalIgnoreCase))
            return false;
        if (one.Key.IsListItem || other.Key.IsListItem)
            return !other.Key.IsListItem;
        if (one.Key.IsFile)
            return RankOf(one) >= RankOf(other);
        return other.Key.IsFile && RankOf(one) > RankOf(other);
    }

    private int RankOf(ConfiguredSetting setting) => configuration.Providers.ToList().IndexOf(setting.Source);

    private EffectiveSetting Describe(ConfiguredSetting setting)
    {
        var source = ConfigurationSources.Describe(setting.Source, setting.Path);
        var value = setting.Key.Name == ConnectionString
            ? PrintableValue.OfDatabase(settings.Database)
            : PrintableValue.Of(setting.Key, setting.Value);
        if (setting.Key.IsFile)
            return new EffectiveSetting(setting.Key.Name, value, $"file {setting.Value.Trim()}, named by {source}");
        return new EffectiveSetting(setting.Key.FullName, value, source);
    }

    private IEnumerable<EffectiveSetting> DescribeFramework()
    {
        foreach (var (key, value) in configuration.AsEnumerable())
        {
            if (string.IsNullOrWhiteSpace(value) || !IsOfFramework(key) || SettingKey.Parse(key) is not null)
                continue;
            var source = ConfigurationSources.Describe(ConfigurationSources.ProviderOf(configuration, key), key);
            yield return new EffectiveSetting(key, PrintableValue.OfFramework(key, value), source);
        }
    }

    private EffectiveSetting? DescribeDefault(SettingDescription setting) =>
        DefaultOf(setting) is { } value ? new EffectiveSetting(setting.Name, value, "default") : null;

    /// <summary>The catalog has one default for each setting, but these depend on other settings or on the environment.</summary>
    private string? DefaultOf(SettingDescription setting) => setting.Name switch
    {
        ConnectionString => PrintableValue.OfDatabase(settings.Database),
        "Database:Provider" => settings.Database.Provider,
        "Auth:Local:Enabled" => Word(settings.Auth.LocalAccounts),
        "Auth:DevSignIn" => Word(settings.Auth.DevSignIn),
        "Cluster:DrainDelay" => string.Create(CultureInfo.InvariantCulture, $"{settings.Cluster.DrainDelay.TotalSeconds}s"),
        "Channels:Retention" => string.Create(CultureInfo.InvariantCulture, $"{settings.Channels.Retention.TotalDays}d"),
        "RateLimits:AnonymousPermitsPerMinute" => Word(settings.RateLimits.AnonymousPermitsPerMinute),
        "RateLimits:SignInsPerMinute" => Word(settings.RateLimits.SignInsPerMinute),
        "Connections:LimitPerAddress" => Word(settings.Connections.LimitPerAddress),
        "Logging:Format" => Word(settings.Logging.Format),
        _ when setting.EffectiveDefault is { } effective => Word(effective(settings.Channels)),
        _ => setting.Default,
    };

    private static string Word(IConvertible value) => value.ToString(CultureInfo.InvariantCulture).ToLowerInvariant();
}
