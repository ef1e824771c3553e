using System.Data.Common;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

/// <summary>The SQL that selects the newest credential and the sign-out time of a name, and the mapping of its columns.</summary>
internal static class KnownPersonRows
{
    public const int ColumnCount = 8;

    public static string RightsColumns(string alias) =>
        $"{alias}.person, {alias}.groups, {alias}.roles, {alias}.as_of, {alias}.is_dated, coalesce({alias}.issued_at, {alias}.as_of)";

    public static string Columns(string alias) => $"{RightsColumns(alias)}, clock_timestamp() - {alias}.seen_at, {alias}_out.signed_out_at";

    /// <param name="name">An SQL expression that is never null.</param>
    public static string Join(SqlDialect dialect, string alias, string name) =>
        $"LEFT JOIN known_people {alias} ON {alias}.person = {name} LEFT JOIN signed_out_people {alias}_out ON {alias}_out.person_digest = {dialect.Sha256(name)}";

    /// <summary>Returns null if nothing is stored. A user who was signed out and then erased has no permissions.</summary>
    public static KnownPerson? Read(DbDataReader row, int first)
    {
        var signedOutAt = row.TimeOrNull(first + 7);
        if (!row.IsDBNull(first))
            return new KnownPerson(ReadRights(row, first), row.Span(first + 6), signedOutAt);
        return signedOutAt is { } at ? new KnownPerson(new KnownRights(new HashSet<Principal>(), Roles.None, at, IsDated: true), TimeSpan.Zero, at) : null;
    }

    public static KnownRights ReadRights(DbDataReader row, int first) =>
        new(row.Texts(first + 1).Select(Principal.Parse).ToHashSet(), (Roles)row.GetInt32(first + 2), row.Time(first + 3), row.GetBoolean(first + 4)) { IssuedAt = row.Time(first + 5) };
}
