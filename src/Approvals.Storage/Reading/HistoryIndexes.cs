using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Starting;

namespace Approvals.Storage.Reading;

/// <summary>
/// The indexes that are sorted by the time of decision and contain every match of a filter. They can contain other approvals too, even
/// ones that the reader may not see. Each condition repeats that of its partial index, because a database uses the index only then.
/// </summary>
internal sealed class HistoryIndexes
{
    /// <summary>The expression of the index <c>approval_requests_result</c>.</summary>
    public const string Result = "coalesce(r.result, 'none')";

    private const string AskedIndex = "approval_requests_asked";

    private readonly List<ListBuilder> lists = [];
    private readonly ListDialect dialect;
    private readonly Caller reader;
    private readonly HistoryFilter filter;

    public HistoryIndexes(ListDialect dialect, Caller reader, HistoryFilter filter)
    {
        (this.dialect, this.reader, this.filter) = (dialect, reader, filter);
        AddOutcome();
        AddCause();
        AddLabels();
        AddPeople();
        AddCreation();
        NarrowsTheList = lists.Count > 0;
        var seesEverything = reader.ReadsEverything && reader.Run is null && !filter.IsOwn;
        if (!seesEverything || !NarrowsTheList)
        {
            var (list, names) = Add();
            ApprovalLists.Visible(list, reader, names, filter.IsOwn, initiator: null, Decided("r"), Decided("a"));
        }
    }

    /// <summary>Never empty. The approvals that the reader may see come last.</summary>
    public IReadOnlyList<ListBuilder> All => lists;

    /// <summary>True if a filter has its own index.</summary>
    public bool NarrowsTheList { get; }

    private void AddOutcome()
    {
        if (filter.Status is not (null or ApprovalStatus.Approved))
            AddUnapproved(EnumNames.Of(filter.Status.Value));
        else if (filter.RequestsChanges)
            AddUnapproved(EnumNames.Of(ApprovalStatus.Rejected));
        if (filter.Result is { } result)
            AddEqual($"{Result} = @value", EnumNames.Of(result), "approval_requests_result");
        switch (filter.EffectiveStatus)
        {
            case null or EffectiveStatus.Approved or EffectiveStatus.Revoked:
                break;
            case EffectiveStatus.Expired:
                // An incomplete restore also expires approvals that have no time limit.
                Add().List
                    .Requests($"{Decided("r")} AND {EffectiveStatusSql.CanExpire}", "approval_requests_time_limit")
                    .Requests($"{Decided("r")} AND {RestoreSql.AnyRestore}", "approval_requests_decided");
                break;
            default:
                AddUnapproved(EnumNames.Of(filter.EffectiveStatus.Value));
                break;
        }
    }

    private void AddUnapproved(string status) =>
        AddEqual($"r.status <> 'approved' AND {Bytewise("r.status")} = @value", status, "approval_requests_unapproved");

    private void AddCause()
    {
        if (filter.Cause == Cause.Votes || filter.IsAutomatic == false)
            Add().List.Requests($"{Decided("r")} AND {AutomaticSql.WasAsked}", AskedIndex);
        if (filter.Cause is not (null or Cause.Votes))
            AddCauses(filter.Cause.Value);
        else if (filter.IsAutomatic == true)
            AddCauses(Cause.Auto, Cause.Allowance);
    }

    private void AddCauses(params Cause[] causes)
    {
        var list = Add().List;
        foreach (var cause in causes)
        {
            var isCause = $"{Bytewise("r.cause")} = '{EnumNames.Of(cause)}'";
            list.Requests($"{Decided("r")} AND r.cause <> 'votes' AND {isCause}", "approval_requests_cause");
        }

        // An approval keeps its cause when a newer start supersedes it.
        if (causes.Contains(Cause.Superseded))
            list.Requests($"{Decided("r")} AND r.id {dialect.Sql.InQuery(SupersededSql.Ids(dialect.Sql))}");
    }

    private void AddLabels()
    {
        if (filter.Priority is not (null or Priority.Normal))
            AddEqual("r.priority <> 1 AND r.priority = @value", (int)filter.Priority.Value, "approval_requests_priority");
        if (filter.WorkflowId is not null)
            AddEqual("r.workflow_id = @value", filter.WorkflowId, "approval_requests_workflow_decided");
        if (filter.Policy is not null)
            AddEqual("r.policy_name = @value", filter.Policy, "approval_requests_policy_name");
        if (filter.Service is not null)
            AddEqual("r.service = @value", filter.Service, "approval_requests_service");
        if (filter.Environment is not null)
            AddEqual("r.environment = @value", filter.Environment, "approval_requests_environment");
    }

    private void AddPeople()
    {
        if (filter.Requester is not null)
        {
            var (list, names) = Add();
            AddRequests(list, names.NamesOf(filter.Requester));
        }

        // An initiator either created the request, or has a row in approval_assignees.
        if (filter.Initiator is not null)
        {
            var (list, names) = Add();
            AddRequests(list, names.NamesOf(filter.Initiator));
            list.Assigned(names.NamesOf(filter.Initiator), Decided("a"));
        }
    }

    private void AddRequests(ListBuilder list, IReadOnlyList<string> requesters)
    {
        for (var i = 0; i < requesters.Count; i++)
        {
            list.Filters.Parameters.Add($"requester{i}", requesters[i]);
            list.Requests($"{Decided("r")} AND r.requester = @requester{i}", "approval_requests_own_decided");
        }
    }

    /// <summary>A request that was created before a time was either decided before it too, or had to wait.</summary>
    private void AddCreation()
    {
        if (filter.CreatedTo is null)
            return;
        var list = Add().List;
        list.Filters.Parameters.Add("createdTo", filter.CreatedTo);
        list.Requests($"{Decided("r")} AND r.decided_at < @createdTo", "approval_requests_decided");
        list.Requests($"{Decided("r")} AND {AutomaticSql.WasAsked} AND r.created_at < @createdTo", AskedIndex);
    }

    private void AddEqual(string condition, object value, string index)
    {
        var list = Add().List;
        list.Filters.Parameters.Add("value", value);
        list.Requests($"{Decided("r")} AND {condition}", index);
    }

    private (ListBuilder List, ReaderNames Names) Add()
    {
        var conditions = new SqlConditions();
        var list = ApprovalLists.ByDecision(dialect, filter, conditions);
        lists.Add(list);
        return (list, new ReaderNames(reader, dialect, conditions.Parameters));
    }

    /// <summary>The indexes compare bytes, so that a new version of a language's collation cannot damage them.</summary>
    private string Bytewise(string column) => dialect.Sql.Either($"{column} COLLATE \"C\"", column);

    private string Decided(string table) => ApprovalLists.Decided(filter, table);
}
