namespace Approvals.Host.Configuration;

/// <summary>A setting that has a value in the configuration. It has no ToString, because the value may be a secret.</summary>
/// <param name="path">The key in the configuration. Its letter case can differ from the setting's name.</param>
internal sealed class ConfiguredSetting(SettingKey key, string path, string value, IConfigurationProvider source)
{
    public SettingKey Key => key;

    public string Path => path;

    public string Value => value;

    public IConfigurationProvider Source => source;

    /// <summary>True if a file in the installation directory only repeats the default, so the operator has not chosen the value.</summary>
    public bool IsInstalledDefault => source is FileConfigurationProvider && value == key.Description.Default;

    public static IEnumerable<ConfiguredSetting> AllIn(IConfigurationRoot configuration)
    {
        foreach (var (path, value) in configuration.AsEnumerable())
        {
            if (!string.IsNullOrWhiteSpace(value) && SettingKey.Parse(path) is { } key)
                yield return new ConfiguredSetting(key, path, value, ConfigurationSources.ProviderOf(configuration, path));
        }
    }
}
