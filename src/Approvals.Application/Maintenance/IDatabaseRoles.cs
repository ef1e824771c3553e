namespace Approvals.Application.Maintenance;

/// <summary>Finds the other database roles that have access to the server's tables. Only PostgreSQL registers it.</summary>
public interface IDatabaseRoles
{
    /// <summary>Leaves out superusers, the tables' owner and the server's role. Also works before the tables exist.</summary>
    /// <returns>The names of the roles, sorted, for each kind of access. <c>PUBLIC</c> stands for every role.</returns>
    Task<ILookup<RoleAccess, string>> FindOthersAsync(CancellationToken cancellationToken);
}
