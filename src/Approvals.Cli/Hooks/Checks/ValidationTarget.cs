using Approvals.Cli.Hooks.Settings;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>The files that an agent is asked about.</summary>
/// <param name="Expected">
/// The file whose hook the agent must load. Null if the checked file is not in one of the agent's usual places.
/// </param>
/// <param name="UserFile">The file that <c>hook install</c> writes by default.</param>
/// <param name="HookFiles">All files that have an approval hook.</param>
internal sealed record ValidationTarget(string? Expected, string UserFile, IReadOnlyList<SettingsFile> HookFiles);
