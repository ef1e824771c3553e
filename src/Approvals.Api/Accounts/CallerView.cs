using Approvals.Domain.Principals;

namespace Approvals.Api.Accounts;

/// <summary>The caller with the roles and groups that currently apply.</summary>
public sealed record CallerView(Principal Principal, IReadOnlyList<string> Roles, IReadOnlyList<Principal> Groups);
