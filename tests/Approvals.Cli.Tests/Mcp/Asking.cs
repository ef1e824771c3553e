using Approvals.Agents.ToolCalls;
using Approvals.Cli.Mcp;
using ModelContextProtocol;

namespace Approvals.Cli.Tests.Mcp;

internal static class Asking
{
    /// <summary>Asks for a call, and returns why it may not be made; null when it may.</summary>
    public static async Task<string?> AskAsync(this ToolGate gate, ToolCall call, Func<ProgressNotificationValue, Task>? report = null, string? reason = null) =>
        (await gate.AskAsync(new Question("Run " + call.Name, call.Name + " was not run", call.AddTo([])) { Reason = reason }, report, CancellationToken.None)).Refusal;
}
