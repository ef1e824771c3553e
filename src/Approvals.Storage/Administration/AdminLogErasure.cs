using System.Data.Common;
using Approvals.Application.Administration;
using Approvals.Domain.Audit;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Administration;

/// <summary>Rewrites the entries that name one person, and appends the entry that accounts for their new payloads.</summary>
internal sealed class AdminLogErasure(SqlDatabase database, IReadOnlyList<Principal> names)
{
    /// <summary>Two erasures must not rewrite one entry at the same time, because the second would bring the first name back.</summary>
    private const string ErasureLock = "SELECT pg_advisory_xact_lock('admin_log'::regclass::oid::int, 1);";

    private readonly AdminLogWriter writer = new(database.Dialect);
    private readonly AdminPayloadEraser eraser = new(names);

    public Task RunAsync(AdminCall call, AdminChange erasure, Guid? approvalId, CancellationToken cancellationToken) =>
        database.Unlimited.TransactionAsync(
            async connection =>
            {
                await connection.ExecuteAsync($"{database.Dialect.Lock(ErasureLock)} SELECT 1", null, cancellationToken);
                // No index finds a person, so only the newest entries are searched while other writers wait.
                var found = new SortedDictionary<long, AdminPayload>();
                var searched = await FindAsync(connection, after: 0, found, cancellationToken);
                var (head, now) = await writer.LockAsync(connection, cancellationToken);
                await FindAsync(connection, searched, found, cancellationToken);
                var rewritten = found
                    .Select(entry => new { Position = entry.Key, entry.Value.Actor, entry.Value.Subject, Payload = entry.Value.ToJson() })
                    .ToList();
                var hashes = rewritten.ToDictionary(entry => entry.Position, entry => HashChain.Sha256(entry.Payload));
                var payload = eraser.Erase(AdminLogWriter.PayloadOf(call, erasure).ToJson(), AdminLogWriter.NewSalt());
                var row = AdminChain.Next(head, AdminChain.ErasureType, now, approvalId, payload, hashes);
                await writer.InsertAsync(connection, [(row, null)], cancellationToken);
                return await connection.ExecuteAsync(
                    $"""
                    UPDATE admin_log SET actor = erased.actor, subject = erased.subject, payload = erased.payload
                    FROM {database.Dialect.Rows("@rows", "erased", "position bigint, actor text, subject text, payload text")}
                    WHERE admin_log.position = erased.position
                    """,
                    new { rows = RowsParameter.Of(rewritten) }, cancellationToken);
            },
            cancellationToken);

    /// <returns>The last position that was searched.</returns>
    private async Task<long> FindAsync(
        DbConnection connection, long after, SortedDictionary<long, AdminPayload> found, CancellationToken cancellationToken)
    {
        var entries = connection.StreamAsync(
            "SELECT position, payload FROM admin_log WHERE position > @after ORDER BY position",
            new { after }, row => (Position: row.GetInt64(0), Payload: row.GetString(1)), cancellationToken);
        var last = after;
        await foreach (var (position, payload) in entries)
        {
            if (eraser.IsIn(payload))
                found[position] = eraser.Erase(payload, AdminLogWriter.NewSalt());
            last = position;
        }

        return last;
    }
}
