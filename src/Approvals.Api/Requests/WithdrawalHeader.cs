using Approvals.Http.Errors;

namespace Approvals.Api.Requests;

/// <summary>Marks a cancellation or revocation as the waiting program's own. It is a header, because older servers ignore those.</summary>
internal static class WithdrawalHeader
{
    public const string Name = "Approval-Reason-Code";

    public const string Description = "Send withdrawn if the program that waited gives up its own request. It becomes the reasonCode.";

    /// <exception cref="ProblemException">The header has another value (400).</exception>
    public static bool Read(HttpContext context) => context.Request.Headers[Name] switch
    {
        [] => false,
        ["withdrawn"] => true,
        _ => throw ProblemException.Invalid($"{Name} must be withdrawn."),
    };
}
