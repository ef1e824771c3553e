using System.Data.Common;
using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Backups;

/// <summary>Applies every kind of restriction in another database to the restored one.</summary>
/// <param name="services">The storage services of the restored database.</param>
internal sealed class RestrictionCarryOver(IServiceProvider services, Action<long, string> progress)
{
    public const string Everything = "all changes";

    /// <summary>Identifiers that an installation keeps permanently.</summary>
    private static readonly (string Table, string Key)[] Identities =
        [("approval_requests", "id"), ("people", "id"), ("api_keys", "id"), ("signing_keys", "key_id"), ("admin_log", "hash")];

    private readonly SqlDatabase restored = services.GetRequiredService<SqlDatabase>();
    private readonly SortedDictionary<string, int> carried = new(StringComparer.Ordinal);

    /// <inheritdoc cref="CarryOverResult.Carried"/>
    public IReadOnlyDictionary<string, int> Carried => carried;

    public async Task<bool> IsSameInstallationAsync(PreviousDatabase previous, CancellationToken token)
    {
        foreach (var (table, key) in Identities)
        {
            var sql = $"SELECT {key} FROM {table} ORDER BY 1 LIMIT 100";
            var own = await restored.Unlimited.QueryAsync(sql, null, row => row.GetValue(0), token);
            if (await previous.HasTableAsync(Everything, table, token)
                && await previous.TryQueryAsync(Everything, sql, null, row => row.GetValue(0), token) is { } theirs
                && own.Intersect(theirs).Any())
                return true;
        }

        return false;
    }

    /// <returns>What happened to the requests.</returns>
    public async Task<RequestCarryOver> ApplyAsync(PreviousDatabase previous, CancellationToken cancellationToken)
    {
        var erasures = ActivatorUtilities.CreateInstance<ErasureCarryOver>(services, previous);
        var erased = await erasures.FindAsync(cancellationToken);
        var requests = ActivatorUtilities.CreateInstance<RequestCarryOver>(services, previous, erased.Select(user => user.Name).ToList());
        Count(RequestCarryOver.Subject, await requests.RunAsync(progress, cancellationToken));
        foreach (var (subject, count) in await new AccessCarryOver(previous, restored).RunAsync(cancellationToken))
            Count(subject, count);
        var freezes = ActivatorUtilities.CreateInstance<FreezeCarryOver>(services, previous);
        Count(FreezeCarryOver.Subject, await freezes.RunAsync(cancellationToken));
        Count(FreezeCarryOver.ScheduleSubject, await freezes.AddSchedulesAsync(cancellationToken));
        var policies = ActivatorUtilities.CreateInstance<PolicyCarryOver>(services, previous);
        Count(PolicyCarryOver.Subject, await policies.RunAsync(cancellationToken));
        await erasures.EraseAsync(erased, cancellationToken);
        Count(ErasureCarryOver.Subject, erased.Count);
        return requests;
    }

    /// <summary>After a restore of an older backup, only the file that it replaced knows the restrictions on newer records.</summary>
    public async Task ApplyFilesAsync(IEnumerable<string> files, CancellationToken cancellationToken)
    {
        foreach (var file in files)
        {
            await using var connection = TryOpen(file);
            if (connection is null)
                continue;
            var earlier = new PreviousDatabase(connection);
            if (await IsSameInstallationAsync(earlier, cancellationToken))
                await ApplyAsync(earlier, cancellationToken);
        }
    }

    private static SqliteConnection? TryOpen(string file)
    {
        try
        {
            return SqliteFiles.OpenAtRest(file);
        }
        catch (DbException)
        {
            // The restore is incomplete with or without this file.
            return null;
        }
    }

    private void Count(string subject, int count)
    {
        if (count > 0)
            carried[subject] = carried.GetValueOrDefault(subject) + count;
    }
}
