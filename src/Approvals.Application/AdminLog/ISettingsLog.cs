using System.Text.Json.Nodes;

namespace Approvals.Application.AdminLog;

/// <summary>Records in the administration log when a node starts with other rules in its settings.</summary>
public interface ISettingsLog
{
    /// <summary>Appends <c>settings.changed</c> for each section that differs from its last entry.</summary>
    /// <param name="sections">The values by section name, without secrets. Null for a section that is not set.</param>
    Task RecordAsync(IReadOnlyDictionary<string, JsonObject?> sections, AdminCall call, CancellationToken cancellationToken);

    /// <summary>Counts the values that a secret setting has had, so that the log can show a change without the secret.</summary>
    Task<int> VersionOfAsync(string name, string secret, CancellationToken cancellationToken);
}
