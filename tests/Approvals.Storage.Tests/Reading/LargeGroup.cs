using Approvals.Application.Reading;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The inbox of a person in a large group.</summary>
internal static class LargeGroup
{
    public static Caller Caller { get; } = new(Principal.User("u7"), [Principal.Group("all")], Roles.Approver);

    public static PendingFilter Filter(PendingSort sort) => new() { Mine = true, Sort = sort, Limit = 50 };
}
