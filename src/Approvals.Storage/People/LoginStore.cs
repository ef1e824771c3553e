using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.People;

internal sealed class LoginStore(SqlDatabase database) : ILoginStore
{
    private readonly SqlDialect dialect = database.Dialect;
    private readonly AdminLogWriter log = new(database.Dialect);
    private readonly PersonStore people = new(database);

    public Task<LoginRefusal?> CheckAsync(Principal name, IReadOnlyList<Principal> logins, CancellationToken cancellationToken) =>
        database.Requests.TransactionAsync(
            connection => LoginRows.CheckAsync(connection, dialect, name, logins, cancellationToken), cancellationToken);

    public Task<LoginRefusal?> SetAsync(
        Principal name, IReadOnlyList<Principal> logins, AdminCall call, CancellationToken cancellationToken) =>
        database.Requests.ProtectedTransactionAsync(
            call, connection => WriteAsync(connection, name, logins, call, cancellationToken), cancellationToken);

    private async Task<LoginRefusal?> WriteAsync(
        DbConnection connection, Principal name, IReadOnlyList<Principal> logins, AdminCall call, CancellationToken cancellationToken)
    {
        await people.LockAsync(connection, cancellationToken);
        if (await LoginRows.CheckAsync(connection, dialect, name, logins, cancellationToken) is { } refusal)
            return refusal;

        var changes = await LoginRows.CompareAsync(connection, name, logins, cancellationToken);
        if (changes.Count == 0)
            return null;

        var person = await LoginRows.FindHolderAsync(connection, name, cancellationToken)
            ?? await AddPersonAsync(connection, name, cancellationToken);
        await LoginRows.ReplaceAsync(connection, person, logins, cancellationToken);
        await log.WriteAsync(connection, call, changes, cancellationToken);
        return null;
    }

    /// <summary>A user whose tokens have no issuer is recorded by name only, and needs a person to own the logins.</summary>
    private async Task<Guid> AddPersonAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        var recorded = await people.RecordAsync(connection, new ShownPerson { Name = name }, known: null, retired: [], cancellationToken);
        return recorded[0].Id;
    }
}
