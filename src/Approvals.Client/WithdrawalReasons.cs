namespace Approvals.Client;

/// <summary>The reasons with which waiting programs withdraw their requests.</summary>
internal static class WithdrawalReasons
{
    public const string CommandEnded = "The command that waited for the decision has ended.";

    public const string HookEnded = "The agent no longer waits for an answer.";

    public const string HookDeadline = "Nobody decided while the agent waited.";

    public const string ProxyEnded = "The agent that asked has ended.";

    public const string RunCancelled = "The program that waited for the decision was cancelled.";

    public const string UnneededByWorkflow = "No job of the workflow can use this approval any more.";
}
