using System.Data.Common;
using System.Text.Json.Nodes;
using Approvals.Application.Administration;
using Approvals.Domain.Principals;
using Approvals.Storage.Administration;

namespace Approvals.Storage.People;

/// <summary>What the administration log records about a local account.</summary>
internal sealed record AccountState(Principal Name, string? DisplayName, Roles Roles, string[] Groups, bool IsActive)
{
    /// <summary>The caller must hold the lock of <see cref="PersonStore"/>.</summary>
    /// <returns>Null if the name has no local account.</returns>
    public static async Task<AccountState?> ReadAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        var found = await connection.QueryAsync(
            """
            SELECT p.display_name, a.roles, a.groups, p.left_at IS NULL
            FROM local_accounts a JOIN people p ON p.id = a.person_id WHERE a.name = @Text
            """,
            new { name.Text },
            row => new AccountState(name, row.TextOrNull(0), (Roles)row.GetInt32(1), row.Texts(2), row.GetBoolean(3)),
            cancellationToken);
        return found.SingleOrDefault();
    }

    public JsonObject ToJson() => new()
    {
        ["displayName"] = DisplayName,
        ["roles"] = LoggedValues.ListOf(Enum.GetValues<Roles>().Where(role => (Roles & role) != Roles.None).Select(EnumNames.Of)),
        ["groups"] = LoggedValues.ListOf(Groups),
        ["active"] = IsActive,
    };

    /// <summary>The groups that the account has joined and left.</summary>
    /// <param name="before">Null for a new account.</param>
    public IEnumerable<AdminChange> MembershipsSince(AccountState? before)
    {
        var earlier = before?.Groups ?? [];
        var joined = Groups.Except(earlier, StringComparer.Ordinal)
            .Select(group => LoggedValues.Membership(group, Name.Text, isAdded: true));
        var left = earlier.Except(Groups, StringComparer.Ordinal)
            .Select(group => LoggedValues.Membership(group, Name.Text, isAdded: false));
        return joined.Concat(left);
    }
}
