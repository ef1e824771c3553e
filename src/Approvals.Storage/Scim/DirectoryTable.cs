using System.Data.Common;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.People;

namespace Approvals.Storage.Scim;

/// <summary>The table of the directory's people, or that of its groups.</summary>
/// <param name="columns">Those of which <paramref name="read"/> makes a <typeparamref name="T"/>.</param>
/// <param name="hasUniqueExternalIds">True for people, because two with the same id would be taken for one.</param>
internal abstract class DirectoryTable<T>(SqlDatabase database, string table, string columns, bool hasUniqueExternalIds, Func<DbDataReader, T> read) : IDirectoryStore<T>
    where T : class, IDirectoryEntry
{
    protected SqlDatabase Database => database;

    protected AdminLogWriter Log { get; } = new(database.Dialect);

    public Task<T?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync($"SELECT {columns} FROM {table} WHERE id = @id", new { id }, read, cancellationToken);

    public Task<T?> FindAsync(Principal name, CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync($"SELECT {columns} FROM {table} WHERE name = @Text", new { name.Text }, read, cancellationToken);

    public Task<IReadOnlyList<T>> FindAsync(string externalId, CancellationToken cancellationToken) =>
        database.Requests.QueryAsync($"SELECT {columns} FROM {table} WHERE external_id = @externalId ORDER BY id", new { externalId }, read, cancellationToken);

    public async Task<DirectoryPage<T>> PageAsync(long skip, int take, CancellationToken cancellationToken)
    {
        var total = (await database.Requests.QueryAsync($"SELECT count(*) FROM {table}", null, row => row.GetInt64(0), cancellationToken))[0];
        var items = take == 0 || skip >= total ? [] : await database.Requests.QueryAsync(
            $"SELECT {columns} FROM {table} ORDER BY id LIMIT @take OFFSET @skip", new { take, skip }, read, cancellationToken);
        return new DirectoryPage<T>(items, total);
    }

    public Task<IReadOnlyList<T>> AfterAsync(Guid? last, int take, CancellationToken cancellationToken) => database.Requests.QueryAsync(
        $"SELECT {columns} FROM {table} WHERE id > @after ORDER BY id LIMIT @take", new { after = last ?? Guid.Empty, take }, read, cancellationToken);

    public virtual Task<bool> DeleteAsync(T entry, CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            await DirectoryPosition.NextAsync(connection, cancellationToken);
            return await DeleteAsync(connection, entry, cancellationToken);
        },
        cancellationToken);

    /// <returns>False if the entry has another version, or is already deleted.</returns>
    protected async Task<bool> DeleteAsync(DbConnection connection, T entry, CancellationToken cancellationToken)
    {
        if (await connection.ExecuteAsync($"DELETE FROM {table} WHERE id = @Id AND version = @Version", new { entry.Id, entry.Version }, cancellationToken) == 0)
            return false;
        await connection.ExecuteAsync(
            "DELETE FROM directory_members WHERE group_id = @Id OR user_id = @Id", new { entry.Id }, cancellationToken);
        return true;
    }

    /// <summary>Reads the stored entry, and why it cannot be written. Nothing else can change before the end of the transaction.</summary>
    protected async Task<(T? Stored, DirectoryConflict Conflict)> CheckAsync(
        DbConnection connection, T entry, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            $"SELECT {columns} FROM {table} WHERE id = @Id OR name = @Text OR (@hasUniqueExternalIds AND external_id = @ExternalId)",
            new { entry.Id, entry.Principal.Text, hasUniqueExternalIds, entry.ExternalId }, read, cancellationToken);
        var stored = rows.SingleOrDefault(row => row.Id == entry.Id);
        var others = rows.Where(row => row.Id != entry.Id).ToList();
        var conflict = entry.Version is { } version && stored?.Version != version ? DirectoryConflict.Changed
            : others.Exists(other => other.Principal == entry.Principal) ? DirectoryConflict.NameTaken
            : others.Count > 0 ? DirectoryConflict.ExternalIdTaken
            : DirectoryConflict.None;
        return (stored, conflict);
    }
}
