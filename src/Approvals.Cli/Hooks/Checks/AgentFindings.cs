using Approvals.Cli.Hooks.Settings;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>What an agent reports about its own settings.</summary>
internal sealed class AgentFindings
{
    public List<(string File, string Text)> Gaps { get; } = [];

    /// <summary>The hook files of enabled plugins.</summary>
    public List<string> Files { get; } = [];

    /// <summary>The hooks that can rewrite a call, if the agent lists them itself.</summary>
    public List<OtherHook> Hooks { get; } = [];
}
