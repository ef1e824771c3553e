namespace Approvals.Host.Configuration;

/// <summary>Finds the setting behind an environment variable. Several variables can define the same setting.</summary>
internal static class EnvironmentNames
{
    private const string FileSuffix = "_FILE";

    private static readonly string[] HostPrefixes = ["ASPNETCORE_", "DOTNET_"];

    /// <summary>The settings that have a value in the environment of this process.</summary>
    public static HashSet<string> DefinedSettings() => Environment.GetEnvironmentVariables().Keys.Cast<string>()
        .Where(name => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name))).Select(SettingOf).ToHashSet(StringComparer.OrdinalIgnoreCase);

    public static string SettingOf(string name)
    {
        if (name.EndsWith(FileSuffix, StringComparison.OrdinalIgnoreCase))
            name = name[..^FileSuffix.Length];
        if (Array.Find(HostPrefixes, prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)) is { } host)
            name = name[host.Length..];
        return LegacyEnvironmentVariables.Names.GetValueOrDefault(name) ?? name.Replace("__", ":", StringComparison.Ordinal);
    }
}
