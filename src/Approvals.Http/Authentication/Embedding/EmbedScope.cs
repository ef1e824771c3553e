using Approvals.Http.Errors;
using Approvals.Http.Requests;

namespace Approvals.Http.Authentication.Embedding;

/// <summary>
/// The calls that a token for an embedded card allows: reading the card or the list, voting and commenting. The person may do more with other
/// credentials.
/// </summary>
/// <param name="ApprovalId">The only approval; null: all that the person may see.</param>
public sealed record EmbedScope(Guid? ApprovalId)
{
    public static Problem Refusal { get; } = new(ErrorKind.Forbidden, "An embed token cannot be used for this operation.");

    public bool Allows(HttpRequest request)
    {
        var parts = (request.Path.Value ?? "").Trim('/').Split('/');
        return parts switch
        {
            ["embed", "inbox"] or ["api", "approvals", "pending"] => request.IsRead() && ApprovalId is null,
            ["embed", "changes"] => request.IsRead() && (ApprovalId is null || request.Query["of"].ToString().Split(',').All(Covers)),
            ["embed", "cards", var id] => request.IsRead() && Covers(id),
            ["api", "approvals", var id] => request.IsRead() && Covers(id),
            ["api", "approvals", var id, "approve" or "reject" or "comments"] => HttpMethods.IsPost(request.Method) && Covers(id),
            _ => false,
        };
    }

    private bool Covers(string id) => Guid.TryParseExact(id, "D", out var asked) && (ApprovalId is null || ApprovalId == asked);
}
