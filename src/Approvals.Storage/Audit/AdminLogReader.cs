using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Dapper;

namespace Approvals.Storage.Audit;

internal sealed class AdminLogReader(SqlDatabase database) : IAdminLogReader
{
    private const int PageSize = 500;

    private const string Select = "SELECT position, at, type, actor, subject, approval_id, payload, record, prev_hash, hash FROM admin_log";

    public async Task<AdminLogPage> ListAsync(AdminLogFilter filter, CancellationToken cancellationToken)
    {
        var values = new DynamicParameters(new { before = filter.Before ?? long.MaxValue, limit = filter.Limit + 1 });
        List<string> conditions = ["position < @before"];
        And("at >= @from", "from", filter.From);
        And("at < @to", "to", filter.To);
        And("actor = @actor", "actor", filter.Actor?.Text);
        And("approval_id = @approvalId", "approvalId", filter.ApprovalId);
        And("(type = @type OR substr(type, 1, length(@type) + 1) = @type || '.')", "type", filter.Type);
        if (filter.Subject is { } subject)
        {
            values.Add("member", $"\"member\":\"{JsonEncodedText.Encode(subject, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"");
            And("(subject = @subject OR (type LIKE 'group.member-%' AND replace(payload, @member, '') <> payload))", "subject", subject);
        }

        var sql = $"{Select} WHERE {string.Join(" AND ", conditions)} ORDER BY position DESC LIMIT @limit";
        var rows = await database.Lists.QueryAsync(sql, values, Read, cancellationToken);
        return new AdminLogPage([.. rows.Take(filter.Limit)], rows.Count > filter.Limit ? rows[filter.Limit - 1].Position : null);

        void And(string condition, string name, object? value)
        {
            if (value is null)
                return;
            conditions.Add(condition);
            values.Add(name, value);
        }
    }

    public async IAsyncEnumerable<AdminRow> ReadAsync(long after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (!await ExistsAsync(cancellationToken))
            yield break;
        // Reading from the start also returns forged rows with a position below 1, so that verification finds them.
        var last = after == 0 ? long.MinValue : after;
        while (true)
        {
            var page = await database.Unlimited.QueryAsync(
                $"{Select} WHERE position > @last ORDER BY position LIMIT @PageSize", new { last, PageSize }, Read, cancellationToken);
            foreach (var row in page)
                yield return row;
            if (page.Count < PageSize)
                yield break;
            last = page[^1].Position;
        }
    }

    public async Task<AdminRow?> FindLastAsync(long upTo, CancellationToken cancellationToken) => await ExistsAsync(cancellationToken)
        ? await database.Background.QuerySingleOrDefaultAsync(
            $"{Select} WHERE position <= @upTo ORDER BY position DESC LIMIT 1", new { upTo }, Read, cancellationToken)
        : null;

    private static AdminRow Read(DbDataReader row) => new()
    {
        Position = row.GetInt64(0),
        At = row.Time(1),
        Type = row.GetString(2),
        Actor = row.TextOrNull(3),
        Subject = row.TextOrNull(4),
        ApprovalId = row.IsDBNull(5) ? null : row.GetGuid(5),
        Payload = row.GetString(6),
        Record = row.GetString(7),
        PrevHash = row.GetString(8),
        Hash = row.GetString(9),
    };

    /// <summary>The audit commands also read a database that has not been migrated.</summary>
    private async Task<bool> ExistsAsync(CancellationToken cancellationToken)
    {
        var sql = database.Dialect.Either(
            "SELECT 1 WHERE to_regclass('admin_log') IS NOT NULL", "SELECT 1 FROM sqlite_master WHERE name = 'admin_log'");
        return await database.Background.QuerySingleOrDefaultAsync(sql, null, _ => true, cancellationToken);
    }
}
