using Approvals.Application.Reading;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Reading;

internal sealed class WaitingCount(SqlDatabase database) : IWaitingCount
{
    public async Task<int> CountAsync(Caller reader, CancellationToken cancellationToken) => !reader.HasInbox ? 0 : await database.Lists.ReadAsync(
        async connection =>
        {
            var (sql, parameters) = ApprovalLists.Waiting(new ListDialect(connection), reader).Count(IWaitingCount.Max);
            return (int)Math.Min(IWaitingCount.Max, (await connection.QueryAsync(sql, parameters, row => row.GetInt64(0), cancellationToken))[0]);
        },
        cancellationToken);
}
