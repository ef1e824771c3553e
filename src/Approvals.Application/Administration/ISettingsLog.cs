using System.Text.Json.Nodes;

namespace Approvals.Application.Administration;

/// <summary>Records in the administration log when a node starts with other rules in its settings.</summary>
public interface ISettingsLog
{
    /// <summary>Appends <c>settings.changed</c> for each section that differs from its last entry.</summary>
    /// <param name="sections">The values by section name, without secrets. Null for a section that is not set.</param>
    Task RecordAsync(IReadOnlyDictionary<string, JsonObject?> sections, AdminCall call, CancellationToken cancellationToken);
}
