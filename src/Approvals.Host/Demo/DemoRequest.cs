using System.Text.Json;

namespace Approvals.Host.Demo;

/// <param name="Body">The body of a create request.</param>
public sealed record DemoRequest(string By, JsonElement Body, IReadOnlyList<DemoStep>? Steps);

/// <summary>A call on the request, or with <paramref name="Until"/> a state to wait for.</summary>
/// <param name="Until"><c>escalated</c> or <c>decided</c>.</param>
public sealed record DemoStep(string? By, string? Post, JsonElement? Body, string? Until);
