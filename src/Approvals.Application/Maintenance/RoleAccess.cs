namespace Approvals.Application.Maintenance;

/// <summary>What a database role can do with the server's tables.</summary>
public enum RoleAccess
{
    Writes,
    ReadsSecrets,

    /// <summary>The role is a member of the role that owns the tables.</summary>
    ActsAsOwner,

    /// <summary>Default privileges apply to the tables that migrations create.</summary>
    WritesNewTables,

    ReadsNewTables,
}
