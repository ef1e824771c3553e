using System.Data.Common;
using Approvals.Application.Access;
using Approvals.Application.Accounts;
using Approvals.Application.AdminLog;
using Approvals.Application.People;
using Approvals.Domain.Participants;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.Preferences;

namespace Approvals.Storage.People;

internal sealed class PersonStore(SqlDatabase database) : IPersonStore
{
    /// <summary>Stands for the company's directory, which names no issuer.</summary>
    private const string NoIssuer = "";

    /// <summary>Whoever returns gets the names back that ended with the leaving, so that what was asked of them is theirs again.</summary>
    private const string Reactivate = """
        UPDATE person_names SET until = NULL WHERE person_id = @id AND until = (SELECT left_at FROM people WHERE id = @id)
          AND NOT EXISTS (SELECT 1 FROM person_names later WHERE later.name = person_names.name AND later.since >= person_names.until);
        UPDATE people SET left_at = NULL, changed_at = clock_timestamp() WHERE id = @id AND left_at IS NOT NULL
        """;

    private static readonly AdminCall Provider = new(ServerNames.IdentityProvider);

    private readonly SqlDialect dialect = database.Dialect;

    private readonly AdminLogWriter log = new(database.Dialect);
    private readonly NameTransfer names = new(database.Dialect);
    private readonly PersonAccessReader reader = new(database);
    private readonly KnownPeopleStore permissions = new(database);
    private readonly PreferenceStore preferences = new(database);

    /// <summary>Changes wait for each other, because two nodes may see the same new person, or the same name, at the same time. They are rare.</summary>
    private string Lock => dialect.Lock("LOCK TABLE person_names IN SHARE ROW EXCLUSIVE MODE;");

    public Task<Versioned<PersonAccess>> LoadAsync(PersonQuery query, CancellationToken cancellationToken) => reader.LoadAsync(query, cancellationToken);

    public Task<IReadOnlyList<Person>> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken) =>
        database.Requests.TransactionAsync(
            async connection =>
            {
                var retired = new List<AdminChange>();
                var recorded = await RecordAsync(connection, shown, known, retired, cancellationToken);
                await log.WriteAsync(connection, Provider, retired, cancellationToken);
                return recorded;
            },
            cancellationToken);

    /// <summary>Records the claims in the caller's transaction, and takes the lock.</summary>
    /// <param name="retired">Receives the removals of local accounts, which the caller must log.</param>
    public async Task<IReadOnlyList<Person>> RecordAsync(
        DbConnection connection, ShownPerson shown, Guid? known, List<AdminChange> retired, CancellationToken cancellationToken)
    {
        var bySubject = await FindSubjectAsync(connection, shown, cancellationToken);
        var records = await FindNamesAsync(connection, shown, isNewUser: shown.Issuer is null && known is null, cancellationToken);
        var changes = NameChanges.Of(shown, known ?? (bySubject.IsMistaken ? null : bySubject.Person), records, Guid.CreateVersion7(), bySubject.Now);
        // Only a name leads to this person who has left. The subject is not stored, because it may be that of a successor whom the directory has not written yet.
        if ((known ?? bySubject.Person) is null && records.Any(record => record.Person == changes.Person && record.HasLeft))
            return [await ReadAsync(connection, changes.Person, cancellationToken)];

        var isActive = await SingleAsync(connection.QueryAsync(
            """
            INSERT INTO people (id, display_name, changed_at) VALUES (@id, @DisplayName, clock_timestamp())
            ON CONFLICT (id) DO UPDATE SET display_name = coalesce(excluded.display_name, people.display_name), changed_at = clock_timestamp()
            RETURNING left_at IS NULL
            """,
            new { id = changes.Person, shown.DisplayName }, row => row.GetBoolean(0), cancellationToken));
        if (shown.Subject is { } subject)
        {
            await connection.ExecuteAsync(
                "INSERT INTO person_subjects (subject, issuer, person_id) VALUES (@subject, @issuer, @id) ON CONFLICT DO NOTHING",
                new { subject, issuer = shown.Issuer ?? NoIssuer, id = changes.Person }, cancellationToken);
            if (bySubject.IsMistaken)
                await MoveUserAsync(connection, subject, changes.Person, cancellationToken);
        }

        var others = records.Where(record => record.Person != changes.Person && changes.Reused.Contains(record.Held.Name)).Select(record => record.Person).Distinct().ToArray();
        if (isActive)
            await ChangeNamesAsync(connection, changes, others, bySubject.Now, cancellationToken);
        await RetireLocalAccountsAsync(connection, changes.Person, records, retired, cancellationToken);
        return [await ReadAsync(connection, changes.Person, cancellationToken), .. await ReadAsync(connection, others, cancellationToken)];
    }

    public Task<Person?> EraseAsync(Guid id, CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            var isNeeded = await connection.QueryAsync(
                $"""
                {Lock}
                SELECT EXISTS (SELECT 1 FROM person_names n JOIN approval_assignees a ON a.principal = n.name WHERE n.person_id = @id AND a.decided_at IS NULL)
                  OR EXISTS (SELECT 1 FROM person_names n JOIN approval_requests r ON r.requester = n.name AND r.status = 'pending' WHERE n.person_id = @id)
                """,
                new { id }, row => row.GetBoolean(0), cancellationToken);
            if (isNeeded[0])
            {
                // The names stay for the pending requests, but the person can no longer vote or be notified.
                await DeactivateAsync(connection, await ReadAsync(connection, id, cancellationToken), cancellationToken);
                return null;
            }

            // The person's row keeps only its ID, because other tables can still refer to it.
            await connection.ExecuteAsync(
                """
                DELETE FROM person_names WHERE person_id = @id;
                DELETE FROM person_subjects WHERE person_id = @id;
                DELETE FROM person_logins WHERE person_id = @id;
                UPDATE people SET display_name = NULL, left_at = NULL, changed_at = clock_timestamp() WHERE id = @id
                """,
                new { id }, cancellationToken);
            return (await ReadAsync(connection, [id], cancellationToken)).SingleOrDefault();
        },
        cancellationToken);

    /// <summary>Keeps other transactions from changing any name until this one ends.</summary>
    public Task LockAsync(DbConnection connection, CancellationToken cancellationToken) =>
        Lock.Length == 0 ? Task.CompletedTask : connection.ExecuteAsync(Lock, null, cancellationToken);

    /// <summary>Ends the person's names. The caller must hold the lock.</summary>
    public async Task DeactivateAsync(DbConnection connection, Person person, CancellationToken cancellationToken)
    {
        await connection.ExecuteAsync(
            """
            UPDATE people SET left_at = clock_timestamp(), changed_at = clock_timestamp() WHERE id = @Id AND left_at IS NULL;
            UPDATE person_names SET until = (SELECT left_at FROM people WHERE id = @Id) WHERE person_id = @Id AND until IS NULL
            """,
            new { person.Id }, cancellationToken);
        if (person.NamesNow.Any())
            await names.TellRequestersAsync(connection, [.. person.NamesNow.Select(name => name.Text)], cancellationToken);
    }

    /// <summary>Restores the names that ended with the deactivation, unless another person has taken them. The caller must hold the lock.</summary>
    public static Task ReactivateAsync(DbConnection connection, Guid id, CancellationToken cancellationToken) => connection.ExecuteAsync(Reactivate, new { id }, cancellationToken);

    public async Task<IReadOnlyList<Person>> ReadAsync(DbConnection connection, Guid[] ids, CancellationToken cancellationToken) => ids.Length == 0 ? [] :
    [
        .. PersonRows.ToPeople(await connection.QueryAsync(
            $"SELECT {PersonRows.Columns} FROM people p {PersonRows.JoinNames} WHERE p.id {dialect.In("@ids")}", new { ids }, PersonRows.Read, cancellationToken)),
    ];

    /// <summary>Takes the lock. The directory may name a subject before its issuer has shown the person, and the other way round.</summary>
    private Task<SubjectRow> FindSubjectAsync(DbConnection connection, ShownPerson shown, CancellationToken cancellationToken) => SingleAsync(connection.QueryAsync(
        $"""
        {Lock}
        SELECT s.person_id, clock_timestamp(), EXISTS (
          SELECT 1 FROM person_subjects o JOIN people p ON p.id = o.person_id
          WHERE o.person_id = s.person_id AND s.issuer = '' AND @issuer <> '' AND o.issuer = @issuer AND p.left_at IS NULL)
        FROM (SELECT 1) asked LEFT JOIN person_subjects s ON s.subject = @subject AND (s.issuer = @issuer OR s.issuer = '' OR @issuer = '')
        ORDER BY CASE WHEN s.issuer = @issuer THEN 0 ELSE 1 END
        """,
        new { issuer = shown.Issuer ?? NoIssuer, subject = shown.Subject },
        row => new SubjectRow(row.IsDBNull(0) ? null : row.GetGuid(0), row.Time(1), row.GetBoolean(2)), cancellationToken));

    /// <param name="isNewUser">True if the directory creates a user. That is none of its other users, also where they have no externalId.</param>
    private Task<IReadOnlyList<NameRecord>> FindNamesAsync(DbConnection connection, ShownPerson shown, bool isNewUser, CancellationToken cancellationToken) => connection.QueryAsync(
        $"""
        SELECT n.person_id, n.name, n.since, n.until,
          EXISTS (SELECT 1 FROM person_subjects s WHERE s.person_id = n.person_id AND s.issuer = @issuer AND s.subject <> @subject)
            {(isNewUser ? "OR EXISTS (SELECT 1 FROM directory_users d WHERE d.person_id = n.person_id)" : "")},
          EXISTS (SELECT 1 FROM people p WHERE p.id = n.person_id AND p.left_at = n.until),
          EXISTS (SELECT 1 FROM local_accounts a WHERE a.person_id = n.person_id)
        FROM person_names n WHERE n.name {dialect.In("@names")}
        """,
        new { issuer = shown.Issuer ?? NoIssuer, subject = shown.Subject, names = shown.Names.Select(name => name.Text).ToArray() },
        row => new NameRecord(row.GetGuid(0), PersonRows.NameOf(row), row.GetBoolean(4), row.GetBoolean(5)) { IsLocal = row.GetBoolean(6) }, cancellationToken);

    /// <summary>Removes the local accounts whose names the provider has presented. An account merges into the person, unless that is another person who took its name.</summary>
    private async Task RetireLocalAccountsAsync(
        DbConnection connection, Guid person, IReadOnlyList<NameRecord> records, List<AdminChange> retired,
        CancellationToken cancellationToken)
    {
        foreach (var (owner, name) in records.Where(record => record.IsLocal).Select(record => (record.Person, record.Held.Name)).Distinct())
        {
            if (!(await ReadAsync(connection, person, cancellationToken)).NamesNow.Contains(name))
                continue;
            if (await AccountState.ReadAsync(connection, name, cancellationToken) is { } account)
            {
                retired.Add(new AdminChange(owner == person ? "account.merged" : "account.deactivated", name.Text, account.ToJson(), null));
                retired.AddRange((account with { Groups = [] }).MembershipsSince(account));
            }

            await LocalAccountRows.RemoveAsync(connection, owner, name, cancellationToken);
            await LocalAccountRows.RecordAsync(connection, owner, owner == person ? AccountChangeType.Merged : AccountChangeType.Deactivated, null, null, null, cancellationToken);
            if (owner == person)
                continue;

            await DeactivateAsync(connection, await ReadAsync(connection, owner, cancellationToken), cancellationToken);
            // Both accounts probably belong to one human, who must stay excluded from their own runs.
            retired.AddRange(await LoginRows.MoveAsync(connection, owner, person, name, cancellationToken));
        }
    }

    /// <summary>The user of the directory with this externalId is that person from now on, with its groups.</summary>
    private static async Task MoveUserAsync(DbConnection connection, string subject, Guid person, CancellationToken cancellationToken) => await connection.ExecuteAsync(
        """
        UPDATE person_subjects SET person_id = @person WHERE subject = @subject AND issuer = '';
        UPDATE directory_users SET person_id = @person, version = @position WHERE external_id = @subject
        """,
        new { subject, person, position = await DirectoryPosition.NextAsync(connection, cancellationToken) }, cancellationToken);

    /// <param name="others">Who loses a name, or had it earlier, and so has a new namesake.</param>
    private async Task ChangeNamesAsync(DbConnection connection, NameChanges changes, Guid[] others, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var taken = changes.Taken.Select(name => name.Text).ToArray();
        if (others.Length > 0 || taken.Length > 0)
        {
            await connection.ExecuteAsync(
                $"""
                UPDATE people SET changed_at = clock_timestamp() WHERE id {dialect.In("@others")};
                UPDATE person_names SET until = @now WHERE until IS NULL AND name {dialect.In("@taken")}
                """,
                new { now, others, taken }, cancellationToken);
        }

        await connection.ExecuteAsync(
            "INSERT INTO person_names (name, since, person_id) VALUES (@Text, @Since, @Person)",
            changes.Begun.Select(held => new { held.Name.Text, held.Since, changes.Person }), cancellationToken);
        if (changes.Reused.Count > 0)
            await names.ForgetPredecessorAsync(connection, [.. changes.Reused.Select(name => name.Text)], cancellationToken);
        if (taken.Length > 0)
            await names.TellRequestersAsync(connection, taken, cancellationToken);
        if (changes.Begun is not [var gained, ..])
            return;
        var user = new UserKey(gained.Name, changes.Person);
        await preferences.AddCopiesAsync(connection, user, cancellationToken);
        await permissions.AddCopiesAsync(connection, user, cancellationToken);
    }

    private static async Task<T> SingleAsync<T>(Task<IReadOnlyList<T>> rows) => (await rows)[0];

    private async Task<Person> ReadAsync(DbConnection connection, Guid id, CancellationToken cancellationToken) => (await ReadAsync(connection, [id], cancellationToken))[0];

    /// <param name="Person">Who has the subject; null if nobody does.</param>
    /// <param name="IsMistaken">
    /// True if the directory's user with this externalId was taken by its name for somebody who has another subject at this issuer: for its predecessor.
    /// </param>
    private sealed record SubjectRow(Guid? Person, DateTimeOffset Now, bool IsMistaken);
}
