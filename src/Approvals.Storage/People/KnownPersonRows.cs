using System.Data.Common;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

/// <summary>The SQL that selects a user's permissions and sign-out time, and the mapping of its rows. Queries name the table <c>known_people</c> as <c>k</c>.</summary>
internal static class KnownPersonRows
{
    public const string StoredColumns = "k.groups, k.roles, k.as_of, k.is_dated, coalesce(k.issued_at, k.as_of), k.seen_at";
    public const int StoredColumnCount = 6;

    /// <summary>True if the row <c>k</c> belongs to the holder <c>h</c> of its name. A credential from before the name's transfer is the previous holder's.</summary>
    public const string IsHolders = "coalesce(k.issued_at, k.as_of) >= h.since";

    /// <param name="personId">An expression that is null if only <paramref name="name"/> is known.</param>
    public static string Columns(SqlDialect dialect, string personId, string name = "@name") => $"""
        {StoredColumns}, clock_timestamp(), CASE WHEN {personId} IS NULL THEN {SignOutOf(dialect, name)} ELSE (
          SELECT max(s.signed_out_at) FROM name_holders h JOIN signed_out_people s ON s.person_digest = {dialect.Sha256("h.name")}
          WHERE h.person_id = {personId} AND s.signed_out_at >= h.since) END
        """;

    /// <summary>Yields a row for the user's record and for each of its copies; see <see cref="PersonKeys"/>.</summary>
    public static string Join(SqlDialect dialect, string personId, string name = "@name") =>
        "LEFT JOIN known_people k ON k.person " + dialect.InQuery(
            $"SELECT {PersonKeys.RecordOf(personId, name)} UNION ALL SELECT h.name FROM name_holders h "
            + $"JOIN known_people k ON k.person = h.name WHERE h.person_id = {personId} AND {IsHolders}");

    public static string SignOutOf(SqlDialect dialect, string name) => $"(SELECT signed_out_at FROM signed_out_people WHERE person_digest = {dialect.Sha256(name)})";

    public static Row Read(DbDataReader row, int first) =>
        new(row.IsDBNull(first) ? null : ReadStored(row, first), row.Time(first + StoredColumnCount), row.TimeOrNull(first + StoredColumnCount + 1));

    public static Stored ReadStored(DbDataReader row, int first) => new(
        new(row.Texts(first).Select(Principal.Parse).ToHashSet(), (Roles)row.GetInt32(first + 1), row.Time(first + 2), row.GetBoolean(first + 3)) { IssuedAt = row.Time(first + 4) },
        row.Time(first + 5));

    /// <summary>Returns null if nothing is stored. A user who was signed out and then erased has no permissions.</summary>
    public static KnownPerson? ToKnownPerson(IReadOnlyList<Row> rows)
    {
        var (_, now, signedOutAt) = rows[0];
        if (Merge([.. rows.Select(row => row.Stored).OfType<Stored>()]) is { } stored)
            return new KnownPerson(stored.Rights, now - stored.SeenAt, signedOutAt);
        return signedOutAt is { } at ? new KnownPerson(new KnownRights(new HashSet<Principal>(), Roles.None, at, IsDated: true), TimeSpan.Zero, at) : null;
    }

    /// <summary>Combines a record with its copies, which differ only after a write by name.</summary>
    public static Stored? Merge(IReadOnlyList<Stored> rows)
    {
        if (rows.Count == 0)
            return null;
        // A dated credential replaces an undated one only if it comes later.
        var rights = rows.Select(row => row.Rights).OrderBy(shown => shown.IsDated).Aggregate(KnownRights.Newest);
        return new Stored(rights, rows.Where(row => row.Rights.AsOf == rights.AsOf).Max(row => row.SeenAt));
    }

    internal sealed record Stored(KnownRights Rights, DateTimeOffset SeenAt);

    internal sealed record Row(Stored? Stored, DateTimeOffset Now, DateTimeOffset? SignedOutAt);
}
