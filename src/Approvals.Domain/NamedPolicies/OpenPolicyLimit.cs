using Approvals.Common.Json;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Keeps a bound person from running a command without review by naming a policy that is open to everyone.</summary>
internal static class OpenPolicyLimit
{
    public const string Explanation = "Another policy lists you as a requester, so an open policy accepts your commands and tool calls "
        + "only if it has no form and always needs another person's vote.";

    /// <summary>The context members in which the CLI, hooks, the MCP proxy and the client libraries send what they will run.</summary>
    private static readonly string[] Actions = ["command", "toolCall", "toolCalls", "callWithAnswers"];

    public static bool Allows(NamedPolicy policy, ApprovalRequest request)
    {
        var needsReview = request is
        {
            AutoApprove: null, Allowance: null, AllowSelfApproval: false, TimeoutAction: not TimeoutAction.Approve,
        };
        if (needsReview && policy.Document.Form is null or [])
            return true;
        if (request.Execution is not null)
            return false;
        var context = request.Context.Parse();
        return !Array.Exists(Actions, name => context.Member(name).IsContainer());
    }
}
