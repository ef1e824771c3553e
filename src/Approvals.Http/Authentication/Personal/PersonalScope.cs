using Approvals.Domain.Principals;
using Approvals.Http.Errors;
using Approvals.Http.Requests;

namespace Approvals.Http.Authentication.Personal;

/// <summary>
/// The calls that a personal token allows. Other programs on its machine can read it, so by default it only handles the person's own
/// requests and reads what an approver could.
/// </summary>
public sealed record PersonalScope(bool MayVote, bool MayAdminister)
{
    private static readonly Problem NeedsVote = new(
        ErrorKind.Forbidden, "This sign-in cannot vote, delegate or use preferences. To allow that, run 'approvals login --allow vote'.");

    private static readonly Problem NeedsAdmin = new(
        ErrorKind.Forbidden, "This sign-in cannot act as an operator. To allow that, run 'approvals login --allow admin'.");

    private static readonly Problem NeedsKey = new(
        ErrorKind.Forbidden, "A personal sign-in cannot be used for this operation. An agent or another application needs an API key.");

    /// <summary>The value of the OAuth parameter <c>scope</c>.</summary>
    public string Text => $"{(MayVote ? "vote" : "")} {(MayAdminister ? "admin" : "")}".Trim();

    /// <returns>Null if the text has an unknown permission.</returns>
    public static PersonalScope? Parse(string text)
    {
        var names = text.Split(' ', StringSplitOptions.RemoveEmptyEntries).ToHashSet(StringComparer.Ordinal);
        var scope = new PersonalScope(names.Remove("vote"), names.Remove("admin"));
        return names.Count == 0 ? scope : null;
    }

    /// <summary>False for pages and public documents, which treat the caller as signed out.</summary>
    public static bool AppliesTo(HttpRequest request) =>
        request.IsApiCall() || request.Path.StartsWithSegments("/mcp", StringComparison.OrdinalIgnoreCase);

    /// <returns>Null if the token allows the call. A write that is not listed here needs the permission to administer.</returns>
    public Problem? RefusalOf(HttpRequest request) => (request.Path.Value ?? "").ToLowerInvariant().Trim('/').Split('/') switch
    {
        ["mcp", ..] or [_, "hooks" or "embed-tokens", ..] => NeedsKey,
        [_, "preferences"] => MayVote ? null : NeedsVote,
        _ when IsRead(request) => null,
        [_, "approvals", "batch"] or [_, "approvals", _, "approve" or "reject" or "vote" or "delegate"] or [_, "notifications", ..] =>
            MayVote ? null : NeedsVote,
        [_, "approvals", _, "replace" or "allowance"] => MayVote || MayAdminister ? null : NeedsVote,
        [_, "device", _] or [_, "approvals"] or [_, "approvals", "preview"] => null,
        [_, "approvals", _, "cancel" or "start" or "collect" or "redeem" or "result" or "remind" or "comments" or "revoke"] => null,
        [_, "approvals", _, "release"] => null,
        _ => MayAdminister ? null : NeedsAdmin,
    };

    /// <summary>Removes the roles that the token lacks. Without the permission to vote, the approver role only lets it read.</summary>
    public Caller Restrict(Caller caller, HttpRequest request)
    {
        var roles = Roles.Requester
            | (MayVote || IsRead(request) ? Roles.Approver : Roles.None)
            | (MayAdminister ? Roles.Auditor | Roles.Operator : Roles.None);
        return caller with { Roles = caller.Roles & roles };
    }

    private static bool IsRead(HttpRequest request) =>
        request.IsRead() || HttpMethods.IsConnect(request.Method) || HttpMethods.IsOptions(request.Method);
}
