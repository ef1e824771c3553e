using System.Text;

namespace Approvals.Cli.Hooks.Settings;

/// <summary>A settings file or hook script that exists.</summary>
internal sealed record SettingsFile(string Path, string Content)
{
    /// <summary>Decodes the file as UTF-8 and keeps a byte order mark, as the agents do.</summary>
    /// <returns>Null if the file does not exist.</returns>
    public static async Task<SettingsFile?> ReadAsync(string path, CancellationToken cancellationToken) =>
        File.Exists(path) ? new SettingsFile(path, Encoding.UTF8.GetString(await File.ReadAllBytesAsync(path, cancellationToken))) : null;
}
