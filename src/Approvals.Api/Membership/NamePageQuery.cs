using System.Buffers.Text;
using System.Text;
using Approvals.Api.Reading;
using Approvals.Domain.Principals;
using Approvals.Http.Errors;
using Approvals.Http.Queries;

namespace Approvals.Api.Membership;

/// <summary>A page of a list that is ordered by name.</summary>
/// <param name="After">The last name of the previous page, or null for the first page.</param>
public sealed record NamePageQuery(int Limit, Principal? After)
{
    /// <exception cref="ProblemException">A value is invalid (400).</exception>
    public static ValueTask<NamePageQuery> BindAsync(HttpContext context)
    {
        var query = new QueryReader(context.Request);
        var limit = query.Number("limit", 1, Lists.MaxLimit, Lists.DefaultLimit);
        var cursor = context.Request.Query["cursor"].ToString();
        query.ThrowIfInvalid();
        return ValueTask.FromResult(new NamePageQuery(limit, cursor.Length == 0 ? null : NameIn(cursor)));
    }

    /// <param name="found">Up to one name more than <see cref="Limit"/>.</param>
    /// <returns>Null on the last page.</returns>
    public string? NextCursor(IReadOnlyList<Principal> found) =>
        found.Count > Limit ? Base64Url.EncodeToString(Encoding.UTF8.GetBytes(found[Limit - 1].Text)) : null;

    private static Principal NameIn(string cursor) =>
        Base64Url.IsValid(cursor) && Principal.TryParse(Encoding.UTF8.GetString(Base64Url.DecodeFromChars(cursor)), out var name)
            ? name
            : throw ProblemException.Invalid("cursor", "This cursor is not valid for this list. Start again without a cursor.");
}
