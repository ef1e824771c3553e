using System.Data.Common;
using System.Text;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Dapper;

namespace Approvals.Storage.Reading;

/// <summary>The query of one page. <see cref="Read"/> reads its rows.</summary>
internal sealed record ListQuery(string Sql, DynamicParameters Parameters, SortOrder Order)
{
    public const string Columns = "r.id, r.request, r.state, r.version, r.status, r.title, r.requester, r.created_at, r.priority";

    public ListedApproval Read(DbDataReader row)
    {
        var (id, request, state) = (row.GetGuid(0), row.GetString(1), row.GetString(2));
        var approval = StateRow.TryRestore(id, request, state);
        return new ListedApproval(
            new PageKey(row.TimeOrNull(9), Order.Before is null ? null : (Priority)row.GetInt32(8), id),
            approval,
            approval is null
                ? new UnreadableApproval { Id = id, Version = row.GetInt32(3), Status = row.GetString(4), Title = row.GetString(5), Requester = row.GetString(6), CreatedAt = row.Time(7) }
                : null,
            Encoding.UTF8.GetByteCount(request) + Encoding.UTF8.GetByteCount(state) + RepeatedNames(approval));
    }

    /// <summary>An answer has the approvers of a request up to three times: in its stages, in its approvers and in its progress.</summary>
    private static int RepeatedNames(Approval? approval) => approval is null
        ? 0
        : 2 * approval.Request.Stages.SelectMany(stage => stage.Rules).SelectMany(rule => rule.From).Sum(principal => Encoding.UTF8.GetByteCount(principal.Text));
}
