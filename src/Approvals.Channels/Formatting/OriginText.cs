using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Formatting;

/// <summary>Where a request comes from, as parts of sentences in messages and on pages.</summary>
public static class OriginText
{
    /// <summary>Takes the place of a policy. No client can imitate it, because policy names have no capitals or spaces.</summary>
    public const string Administration = "Two-person administration (created by this server)";

    /// <summary>The policy of a request, or <see cref="Administration"/>. Null if the requester chose the rules.</summary>
    public static string? RulesOf(ApprovalRequest request) => request.Administration is null ? Of(request.Policy) : Administration;

    /// <summary>The policy that set the rules: <c>production-deploy, version 3</c>. Null if the requester chose them.</summary>
    public static string? Of(PolicyReference? policy) => policy is null ? null : $"{policy.Name}, version {policy.Version}";

    /// <summary>
    /// Who started the run, and who says so, because nobody has checked it: <c>ann, according to ci (service)</c>. Null if that is nobody else than who asked.
    /// </summary>
    public static string? Of(Principal? initiator, Principal requester, ShownNames names) =>
        initiator is null || initiator == requester ? null : $"{names.Text(initiator)}, according to {names.Text(requester)}";
}
