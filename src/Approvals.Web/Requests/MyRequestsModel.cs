using Approvals.Application.Reading;
using Approvals.Domain.Principals;

namespace Approvals.Web.Requests;

/// <summary>The newest requests that a user created or initiated.</summary>
public sealed record MyRequestsModel(Caller Caller, ApprovalList Pending, ApprovalList Decided, DateTimeOffset Now)
{
    /// <summary>The pending requests that too few people can vote on.</summary>
    public IReadOnlyList<Guid> Stranded { get; init; } = [];

    /// <summary>The decided requests that offer Request again.</summary>
    public IReadOnlyList<Guid> Repeatable { get; init; } = [];

    public DateTimeOffset Oldest => Pending.Items.Concat(Decided.Items).Select(approval => approval.CreatedAt).DefaultIfEmpty(Now).Min();

    public IEnumerable<Principal> People => Pending.Items.Concat(Decided.Items).SelectMany(ShownNames.In).Distinct();
}
