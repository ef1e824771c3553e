using Approvals.Application.Keys;
using Approvals.Storage.People;

namespace Approvals.Storage.Keys;

internal sealed class EndedSessionStore(SqlDatabase database) : IEndedSessionStore
{
    private readonly UsedKeys keys = new(database.Dialect, "signed_out_people.idempotency_scope");

    /// <summary>The session is removed with its tokens of the provider.</summary>
    public Task AddAsync(Guid session, TimeSpan keepFor, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        $"""
        {database.Dialect.DeleteSome("ended_sessions", "id", "ended_at", "clock_timestamp() - @keepFor")};
        DELETE FROM session_renewals WHERE session_id = @session;
        DELETE FROM sessions WHERE id = @session;
        INSERT INTO ended_sessions (id, ended_at) VALUES (@session, clock_timestamp()) ON CONFLICT (id) DO UPDATE SET ended_at = excluded.ended_at
        """,
        new { session, keepFor }, cancellationToken);

    public async Task<DateTimeOffset> SignOutAsync(string personDigest, string? key, CancellationToken cancellationToken) => (await database.Requests.WriteAsync(
        $"""
        DELETE FROM sessions WHERE person_digest = @personDigest
          AND NOT EXISTS (SELECT 1 FROM signed_out_people WHERE person_digest = @personDigest AND NOT {keys.IsNew});
        INSERT INTO signed_out_people (person_digest, signed_out_at, idempotency_scope) VALUES (@personDigest, date_trunc('milliseconds', clock_timestamp()), @key)
        ON CONFLICT (person_digest) DO UPDATE SET
          signed_out_at = CASE WHEN {keys.IsNew} THEN {database.Dialect.Either("greatest", "max")}(signed_out_people.signed_out_at, excluded.signed_out_at)
            ELSE signed_out_people.signed_out_at END,
          idempotency_scope = CASE WHEN {keys.IsNew} THEN {keys.WithKey} ELSE signed_out_people.idempotency_scope END
        RETURNING signed_out_at
        """,
        new { personDigest, key }, row => row.Time(0), cancellationToken))[0];

    public async Task<EndedSessionRows> ReadAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        var from = new { since = since ?? DateTimeOffset.UnixEpoch };
        var rows = await database.Background.QueryAsync(
            "SELECT now.at, id FROM (SELECT clock_timestamp() AS at) now LEFT JOIN ended_sessions ON ended_at >= @since", from,
            row => (At: row.Time(0), Session: row.IsDBNull(1) ? (Guid?)null : row.GetGuid(1)), cancellationToken);
        // Read after the position was taken, so that the next query finds whoever is signed out in between.
        var people = await database.Background.QueryAsync(
            "SELECT person_digest, signed_out_at FROM signed_out_people WHERE signed_out_at >= @since", from, row => new SignedOutPerson(row.GetString(0), row.Time(1)), cancellationToken);
        return new EndedSessionRows([.. rows.Select(row => row.Session).OfType<Guid>()], people, rows[0].At - KnownPeopleStore.LongestCommit);
    }
}
