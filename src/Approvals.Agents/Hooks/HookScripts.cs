using System.Text.Json.Nodes;

namespace Approvals.Agents.Hooks;

/// <summary>The scripts that a shell call names.</summary>
/// <param name="Entries">What approvers see of them, as the context member <c>commandFiles</c>.</param>
/// <param name="Digest">A text that changes with any of them, even if it is not shown. It is never sent.</param>
public sealed record HookScripts(JsonArray Entries, string Digest);
