using System.Data.Common;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

/// <summary>The SQL that selects people, and the mapping of its rows. Queries name the table <c>people</c> as <c>p</c>.</summary>
internal static class PersonRows
{
    /// <summary>The logins of <c>p</c>, one on each line. Names cannot contain a line break.</summary>
    public const string Logins = "(SELECT string_agg(pl.login, '\n') FROM person_logins pl WHERE pl.person_id = p.id)";

    public const string Columns = $"""
        p.id, n.name, n.since, n.until, p.left_at IS NULL, o.person_id, CASE WHEN o.since < n.since THEN o.until ELSE n.until END,
        a.invited_by, a.reset_at, {Logins}
        """;

    public const int ColumnCount = 10;

    /// <summary>
    /// Yields one row for each name, and for each other person who had that name. A name can move between two accounts every day, so the other holders
    /// are joined only to this person's latest period. The person's local account is <c>a</c>.
    /// </summary>
    public const string JoinNames = """
        LEFT JOIN local_accounts a ON a.person_id = p.id
        LEFT JOIN person_names n ON n.person_id = p.id
        LEFT JOIN person_names o ON o.person_id <> p.id AND o.name = CASE WHEN n.since = (
          SELECT l.since FROM person_names l WHERE l.name = n.name AND l.person_id = n.person_id ORDER BY l.since DESC LIMIT 1) THEN n.name END
        """;

    /// <summary>A subquery for the id of the name's current or last holder.</summary>
    public static string HolderOf(string name) => $"(SELECT h.person_id FROM person_names h WHERE h.name = {name} ORDER BY h.since DESC LIMIT 1)";

    public static Row Read(DbDataReader row) => new(row.GetGuid(0), row.IsDBNull(1) ? null : NameOf(row), row.GetBoolean(4))
    {
        Alias = row.IsDBNull(5) ? null : new Alias(row.GetGuid(5), NameOf(row).Name, row.Time(6)),
        Account = row.IsDBNull(7) ? null : new AccountOrigin(Principal.Parse(row.GetString(7)), row.TimeOrNull(8)),
        LoginLines = row.TextOrNull(9),
    };

    /// <summary>Reads the value of <see cref="Logins"/>.</summary>
    public static IReadOnlyList<Principal> ParseLogins(string? lines) =>
        [.. (lines?.Split('\n') ?? []).Order(StringComparer.Ordinal).Select(Principal.Parse)];

    /// <param name="row">Has name, since and until in columns 1 to 3.</param>
    public static HeldName NameOf(DbDataReader row) => new(Principal.Parse(row.GetString(1)), row.Time(2), row.TimeOrNull(3));

    public static IEnumerable<Person> ToPeople(IEnumerable<Row> rows) => rows.GroupBy(row => row.Id).Select(own => ToPerson([.. own]));

    private static Person ToPerson(List<Row> rows)
    {
        List<Alias> aliases = [.. rows.Select(row => row.Alias).OfType<Alias>().OrderByDescending(other => other.Until).DistinctBy(other => (other.Person, other.Name))];
        return new Person(rows[0].Id, [.. rows.Select(row => row.Name).OfType<HeldName>().Distinct().OrderBy(held => held.Since)])
        {
            IsActive = rows[0].IsActive,
            Account = rows[0].Account,
            Logins = rows[0].LoginLines is { } lines ? ParseLogins(lines) : null,
            Aliases = aliases.Count > 0 ? aliases : null,
        };
    }

    internal sealed record Row(Guid Id, HeldName? Name, bool IsActive)
    {
        public Alias? Alias { get; init; }

        public AccountOrigin? Account { get; init; }

        public string? LoginLines { get; init; }
    }
}
