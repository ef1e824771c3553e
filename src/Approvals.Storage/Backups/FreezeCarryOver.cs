using Approvals.Storage.Holds;

namespace Approvals.Storage.Backups;

/// <summary>Adds the current and planned freezes of the previous database. A lift is not a restriction, so it is not repeated.</summary>
internal sealed class FreezeCarryOver(PreviousDatabase previous, SqlDatabase restored, TimeProvider time)
{
    public const string Subject = "freezes";

    /// <returns>The number of added freezes.</returns>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        if (!await previous.HasTableAsync(Subject, "freezes", cancellationToken))
            return 0;
        var open = await previous.TryQueryAsync(
            Subject, $"SELECT {FreezeSql.Columns} FROM (SELECT @now AS at) now JOIN freezes f ON {FreezeSql.IsOpen} ORDER BY f.revision",
            new { now = time.GetUtcNow() }, FreezeSql.Read, cancellationToken);
        var store = new FreezeStore(restored);
        var added = 0;
        foreach (var freeze in open ?? [])
        {
            if (await store.CarryOverAsync(freeze, cancellationToken))
                added++;
        }

        return added;
    }
}
