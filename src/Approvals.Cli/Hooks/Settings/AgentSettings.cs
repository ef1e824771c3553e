using Approvals.Agents.Hooks;

namespace Approvals.Cli.Hooks.Settings;

/// <summary>The file in which an agent's hook is configured: how to write it, and what it lets through.</summary>
/// <param name="agent">One of <see cref="HookFormat.Names"/>.</param>
/// <param name="path">Relative to the project folder, or to the home folder if it starts with <c>~/</c>.</param>
internal abstract class AgentSettings(string agent, string path)
{
    /// <summary>The time that the hook needs beyond <c>--wait</c> to withdraw its request and answer.</summary>
    protected static readonly TimeSpan Reserve = TimeSpan.FromSeconds(5);

    public string Agent => agent;

    public string DefaultPath => path;

    /// <summary>The environment variable that replaces the agent's folder in the home folder.</summary>
    public string? HomeVariable { get; init; }

    /// <summary>The situations in which the agent runs a tool without approval, whatever the file says.</summary>
    public required IReadOnlyList<string> Limits { get; init; }

    public virtual bool IsExecutable => false;

    protected HookFormat Format => HookFormat.Find(agent)!;

    /// <summary>Adds the hook to the content of the file, or repairs the hook that is there.</summary>
    /// <param name="content">Null if the file does not exist.</param>
    /// <param name="wait">Null keeps the value of an existing hook.</param>
    /// <exception cref="FormatException">The content cannot be changed without losing a part of it.</exception>
    public abstract string Merge(string? content, TimeSpan? wait);

    /// <summary>Describes each way in which this content lets a tool run without approval.</summary>
    /// <exception cref="FormatException">The content cannot be read.</exception>
    public abstract IEnumerable<string> Gaps(string content);

    /// <summary>The commands in this content that call the hook.</summary>
    public abstract IEnumerable<HookLine> Lines(string content);
}
