using Approvals.Application.Maintenance;

namespace Approvals.Host.Operations.Commands;

/// <summary>Names the other PostgreSQL roles with access. Reading is only a notice, because a backup role needs it.</summary>
internal static class DatabaseRoleCheck
{
    private const string Part = "db roles";

    public static async Task<IReadOnlyList<Finding>> RunAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        if (storage.GetService<IDatabaseRoles>() is not { } roles)
            return [];
        var others = await roles.FindOthersAsync(cancellationToken);
        var findings = others.OrderBy(group => group.Key)
            .Select(group => FindingOf(group.Key, string.Join(", ", group)))
            .DefaultIfEmpty(Finding.Ok(Part, "no other role can write or read secrets, except superusers"));
        return [.. findings.Select(finding => finding with { Code = "database-roles" })];
    }

    private static Finding FindingOf(RoleAccess access, string roles)
    {
        var revoke = $"run REVOKE ALL ON ALL TABLES IN SCHEMA … FROM {roles}, and remove the memberships that grant this access";
        var revokeDefaults = $"as the server's role, run ALTER DEFAULT PRIVILEGES [IN SCHEMA …] REVOKE ALL ON TABLES FROM {roles}";
        return access switch
        {
            RoleAccess.Writes => Finding.Wrong(Part, $"{roles} can write to the server's tables, and could forge approvals", revoke),
            RoleAccess.ReadsSecrets => Finding.Warning(
                Part, $"{roles} can read secrets, such as keys and password hashes", $"unless backups need this access, {revoke}"),
            RoleAccess.ActsAsOwner => Finding.Warning(
                Part, $"{roles} can act as the owner of the tables", "revoke that membership from roles that are not administrators"),
            RoleAccess.WritesNewTables => Finding.Wrong(Part, $"default privileges let {roles} write to new tables", revokeDefaults),
            RoleAccess.ReadsNewTables => Finding.Warning(
                Part, $"default privileges let {roles} read new tables", $"unless backups need this access, {revokeDefaults}"),
            _ => throw new ArgumentOutOfRangeException(nameof(access)),
        };
    }
}
