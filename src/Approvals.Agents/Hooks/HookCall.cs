using System.Text.Json;

namespace Approvals.Agents.Hooks;

/// <summary>A tool call that an agent is about to make.</summary>
/// <param name="Event">The agent's own name of the event.</param>
/// <param name="Arguments">As the agent will pass them.</param>
public sealed record HookCall(string Event, string Tool, JsonElement Arguments)
{
    /// <summary>The agent's id of the conversation; null when it gives none.</summary>
    public string? Session { get; init; }

    /// <summary>The agent's id of this one call; null when it gives none.</summary>
    public string? Id { get; init; }

    /// <summary>The folder in which the agent works.</summary>
    public string? Folder { get; init; }

    /// <summary>The MCP server that has the tool, where the agent says it apart from the tool's name.</summary>
    public string? Server { get; init; }

    /// <summary>Whether the call runs in the agent's sandbox. Null if the agent does not say.</summary>
    public bool? Sandbox { get; init; }
}
