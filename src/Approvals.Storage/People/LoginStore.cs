using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Application.Cluster;
using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.People;

internal sealed class LoginStore(SqlDatabase database, IOlderVersions older) : ILoginStore
{
    private readonly SqlDialect dialect = database.Dialect;
    private readonly AdminLogWriter log = new(database.Dialect);
    private readonly PersonStore people = new(database);

    public async Task<LoginRefusal?> SetAsync(
        Principal name, IReadOnlyList<Principal> logins, AdminCall call, CancellationToken cancellationToken)
    {
        // A call that is refused must not prevent a rollback.
        var refusal = await database.Requests.TransactionAsync(
            connection => CheckAsync(connection, name, logins, cancellationToken), cancellationToken);
        if (refusal is not null)
            return refusal;
        if (logins.Count > 0)
            await older.ShutOutAsync(NewFeature.Logins, cancellationToken);

        return await database.Requests.ProtectedTransactionAsync(
            call, connection => WriteAsync(connection, name, logins, call, cancellationToken), cancellationToken);
    }

    private async Task<LoginRefusal?> WriteAsync(
        DbConnection connection, Principal name, IReadOnlyList<Principal> logins, AdminCall call, CancellationToken cancellationToken)
    {
        await people.LockAsync(connection, cancellationToken);
        if (await CheckAsync(connection, name, logins, cancellationToken) is { } refusal)
            return refusal;

        var holder = await FindHolderAsync(connection, name, cancellationToken);
        var before = holder is null ? [] : await LoginRows.ReadAsync(connection, holder.Value, cancellationToken);
        var changes = LoginRows.ChangeOf(name, before, logins);
        if (changes.Count == 0)
            return null;

        var person = holder ?? await AddPersonAsync(connection, name, cancellationToken);
        await connection.ExecuteAsync(
            "DELETE FROM person_logins WHERE login = @Text", before.Except(logins).Select(login => new { login.Text }), cancellationToken);
        await connection.ExecuteAsync(
            "INSERT INTO person_logins (login, person_id, added_at) VALUES (@Text, @person, clock_timestamp())",
            logins.Except(before).Select(login => new { login.Text, person }), cancellationToken);
        await log.WriteAsync(connection, call, changes, cancellationToken);
        return null;
    }

    private async Task<LoginRefusal?> CheckAsync(
        DbConnection connection, Principal name, IReadOnlyList<Principal> logins, CancellationToken cancellationToken)
    {
        var known = await connection.QueryAsync(
            "SELECT 1 FROM person_names WHERE name = @Text UNION ALL SELECT 1 FROM known_people WHERE person = @Text",
            new { name.Text }, _ => true, cancellationToken);
        if (known.Count == 0)
            return new LoginRefusal.UnknownPerson();

        var owner = PersonRows.HolderOf("@name");
        var holder = PersonRows.HolderOf("item.value");
        var taken = await connection.QueryAsync(
            $"""
            SELECT item.value FROM {dialect.Items("@logins")}
            WHERE EXISTS (SELECT 1 FROM person_logins l WHERE l.login = item.value AND l.person_id IS DISTINCT FROM {owner})
              OR (item.value <> @name AND CASE WHEN {holder} IS NULL
                THEN EXISTS (SELECT 1 FROM known_people k WHERE k.person = item.value)
                ELSE {holder} IS DISTINCT FROM {owner} END)
            """,
            new { name = name.Text, logins = logins.Select(login => login.Text).ToArray() },
            row => Principal.Parse(row.GetString(0)), cancellationToken);
        return taken.Count == 0 ? null : new LoginRefusal.Taken(taken[0]);
    }

    private static async Task<Guid?> FindHolderAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        var found = await connection.QueryAsync(
            $"SELECT id FROM people WHERE id = {PersonRows.HolderOf("@Text")}", new { name.Text }, row => row.GetGuid(0),
            cancellationToken);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>A user whose tokens have no issuer is recorded by name only, and needs a person to own the logins.</summary>
    private async Task<Guid> AddPersonAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        var recorded = await people.RecordAsync(connection, new ShownPerson { Name = name }, known: null, retired: [], cancellationToken);
        return recorded[0].Id;
    }
}
