using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Web.Setup;

/// <summary>The policies that the checklist creates.</summary>
internal static class StarterPolicies
{
    /// <summary>
    /// People get a separate policy without requesters. Listing them in <c>starter</c> would bind them to it, and every policy that is
    /// created later would be unavailable to them.
    /// </summary>
    public static IReadOnlyList<(string Name, PolicyDocument Document)> All { get; } =
    [
        ("starter", new PolicyDocument
        {
            Description = "Requests from ci need one approval.",
            Requesters = ["service:ci"],
            RequireMinApprovers = 1,
        }),
        ("general", new PolicyDocument
        {
            Description = "Ask a colleague to approve anything. One approval is enough.",
            RequireMinApprovers = 1,
            TimeoutMs = TimeoutSpec.After((long)TimeSpan.FromDays(3).TotalMilliseconds),
            Form =
            [
                new InputSpec("category") { Label = "Category", Type = "choice", Choices = ["Access", "Change", "Purchase", "Other"] },
                new InputSpec("reference") { Label = "Ticket or reference", Type = "string" },
            ],
            EnforceForm = true,
        }),
    ];
}
