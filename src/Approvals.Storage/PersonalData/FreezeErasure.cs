using System.Data.Common;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Storage.PersonalData;

/// <summary>Removes a person from the creators and reasons of freezes and their schedules, which stay in force.</summary>
internal static class FreezeErasure
{
    public static async Task RunAsync(DbConnection connection, SqlDialect dialect, Principal person, CancellationToken cancellationToken)
    {
        // The schedules come first. Their locks wait for a node that is writing occurrences, so the second step sees those too.
        await EraseAsync(connection, dialect, "freeze_schedules", person, cancellationToken);
        await EraseAsync(connection, dialect, "freezes", person, cancellationToken);
    }

    private static async Task EraseAsync(
        DbConnection connection, SqlDialect dialect, string table, Principal person, CancellationToken cancellationToken)
    {
        var mentions = new PersonMentions(person);
        var erased = PersonEraser.Placeholder;
        // Without the lock, a concurrent erasure of another person could write this name back.
        var freezes = await connection.QueryAsync(
            $"SELECT id, reason, created_by FROM {table} ORDER BY id {dialect.Lock("FOR NO KEY UPDATE")}",
            null, row => (Id: row.GetGuid(0), Reason: row.GetString(1), CreatedBy: row.GetString(2)), cancellationToken);
        var changes = freezes.Where(freeze => freeze.CreatedBy == person.Text || mentions.IsInText(freeze.Reason)).Select(freeze => new
        {
            freeze.Id,
            reason = mentions.ReplaceInText(freeze.Reason, erased.Name),
            createdBy = freeze.CreatedBy == person.Text ? erased.Text : freeze.CreatedBy,
        });
        await connection.ExecuteAsync(
            $"UPDATE {table} SET reason = @reason, created_by = @createdBy WHERE id = @Id", changes, cancellationToken);
    }
}
