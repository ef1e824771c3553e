using System.Text.Json;

namespace Approvals.Host.Demo;

/// <summary>An agent, and the tool calls of one day for which it asks.</summary>
/// <param name="Profile">The <c>agent</c> of its key.</param>
public sealed record DemoAgent(string Name, JsonElement Profile, JsonElement Policy, IReadOnlyList<DemoCalls> Calls);
