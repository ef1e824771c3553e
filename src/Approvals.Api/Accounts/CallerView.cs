using System.Text.Json.Serialization;
using Approvals.Domain.Principals;

namespace Approvals.Api.Accounts;

/// <summary>The caller with the roles and groups that currently apply.</summary>
public sealed record CallerView(Principal Principal, IReadOnlyList<string> Roles, IReadOnlyList<Principal> Groups)
{
    /// <summary>The latest time at which the personal token expires. Omitted for other credentials.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? SignInExpiresAt { get; init; }
}
