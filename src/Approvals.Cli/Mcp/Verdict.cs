using Approvals.Agents.Mcp;

namespace Approvals.Cli.Mcp;

/// <summary>What came of a <see cref="Question"/>.</summary>
/// <param name="Refusal">Null when it is approved; otherwise why not, for the model that wants it.</param>
/// <param name="State">The approval; null when there is none.</param>
internal sealed record Verdict(string? Refusal, ApprovalState? State);
