using System.Text.Json;

namespace Approvals.Host.Demo;

/// <param name="Versions">The documents of the policy, one after the other.</param>
public sealed record DemoPolicy(string Name, IReadOnlyList<JsonElement> Versions);
