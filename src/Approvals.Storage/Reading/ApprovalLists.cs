using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Search;
using Approvals.Storage.Starting;

namespace Approvals.Storage.Reading;

/// <summary>The queries for the lists of pending approvals, and of decided approvals by time of decision.</summary>
internal static class ApprovalLists
{
    private const string IsAdministration = "(SELECT m.is_administration IS NOT NULL FROM approval_requests m WHERE m.id = a.approval_id)";
    private const string IsInitiator = "(SELECT i.initiator FROM approval_requests i WHERE i.id = a.approval_id) = a.principal";

    /// <summary>The ranges of the list. A later range is read only while the page is not full.</summary>
    /// <param name="named">The result of <see cref="NamedRequesters.FindAsync"/>.</param>
    public static IReadOnlyList<ListBuilder> Pending(
        ListDialect dialect, Caller reader, PendingFilter filter, ILookup<string, string>? named = null)
    {
        if (filter.Mine && AssigneesOf(reader).Count == 0)
            return [];
        var order = filter.Sort switch
        {
            PendingSort.Created => new SortOrder("created_at"),
            PendingSort.Priority => new SortOrder("created_at", Before: "priority"),
            _ => new SortOrder("deadline"),
        };
        var ranges = KeysetRange.Of(order, filter.After, dialect.NullsComeLast);
        return [.. ranges.Select(range => Pending(dialect, reader, filter, named, order, range))];
    }

    /// <param name="named">The result of <see cref="NamedRequesters.FindAsync"/>.</param>
    public static ListBuilder History(ListDialect dialect, Caller reader, HistoryFilter filter, ILookup<string, string>? named = null)
    {
        var (conditions, names) = Conditions(dialect, reader, filter.Priority, filter.Requester, filter.Tag, filter.Only);
        MatchSearch(dialect, conditions, filter.Words, named);
        MatchPolicy(conditions, filter.Policy);
        MatchDeployment(dialect, conditions, filter.Service, filter.Environment);
        MatchInitiator(conditions, names, filter.Initiator);
        MatchDecision(dialect, conditions, filter);
        if (filter.WorkflowId is not null)
            conditions.And("r.workflow_id = @workflowId", "workflowId", filter.WorkflowId);
        if (filter.CreatedFrom is { } createdFrom)
            conditions.And("r.created_at >= @createdFrom", "createdFrom", createdFrom);
        if (filter.CreatedTo is { } createdTo)
            conditions.And("r.created_at < @createdTo", "createdTo", createdTo);
        if (filter.Approver is { } approver)
        {
            var votes = $"FROM approval_votes v WHERE v.principal {names.IsPerson(approver, "approver")}";
            conditions.And($"EXISTS (SELECT 1 {votes} AND v.approval_id = r.id AND v.verdict IN ('approve', 'reject'))");
            conditions.AddSet($"SELECT v.approval_id {votes}");
        }

        var list = ByDecision(dialect, filter, conditions);
        return Visible(list, reader, names, filter.IsOwn, filter.Initiator, Decided(filter, "r"), Decided(filter, "a"));
    }

    /// <summary>A list without streams in the order of the history, with the parameters of <see cref="Decided"/>.</summary>
    public static ListBuilder ByDecision(ListDialect dialect, HistoryFilter filter, SqlConditions conditions)
    {
        conditions.Parameters.Add("from", DecidedFrom(filter));
        conditions.Parameters.Add("to", filter.To);
        var order = new SortOrder("decided_at", filter.Sort == HistorySort.Oldest ? "ASC" : "DESC");
        return new ListBuilder(dialect, order, KeysetRange.Of(order, filter.After, dialect.NullsComeLast).Single(), conditions);
    }

    /// <summary>The period of a filter. It applies to the table whose index is read, so that it limits how much is read.</summary>
    public static string Decided(HistoryFilter filter, string table) => $"{table}.decided_at IS NOT NULL"
        + (DecidedFrom(filter) is null ? "" : $" AND {table}.decided_at >= @from")
        + (filter.To is null ? "" : $" AND {table}.decided_at < @to");

    /// <summary>A request is decided after it is created, so its creation also limits the index range.</summary>
    private static DateTimeOffset? DecidedFrom(HistoryFilter filter) => filter.From ?? filter.CreatedFrom;

    private static void MatchDecision(ListDialect dialect, SqlConditions conditions, HistoryFilter filter)
    {
        if (filter.Cause == Cause.Superseded)
            conditions.And($"(r.cause = 'superseded' OR {SupersededSql.IsSuperseded})");
        else if (filter.Cause is { } cause)
            conditions.And("r.cause = @cause", "cause", EnumNames.Of(cause));
        if (filter.IsAutomatic is { } isAutomatic)
            conditions.And(isAutomatic ? AutomaticSql.IsAutomatic : AutomaticSql.IsDecidedOtherwise);
        if (filter.Status is { } status)
            conditions.And("r.status = @status", "status", EnumNames.Of(status));
        if (filter.RequestsChanges)
            conditions.And("r.status = 'rejected' AND r.requests_changes IS NOT NULL");
        if (filter.Result is { } result)
            conditions.And($"{HistoryIndexes.Result} = @result", "result", EnumNames.Of(result));
        if (filter.EffectiveStatus is { } effective)
            conditions.And(EffectiveStatusSql.Is(effective, dialect.Sql));
        if (filter.EffectiveStatus == EffectiveStatus.Revoked)
            conditions.AddSet(EffectiveStatusSql.RevokedIds(dialect.Sql));
    }

    private static ListBuilder Pending(
        ListDialect dialect, Caller reader, PendingFilter filter, ILookup<string, string>? named, SortOrder order, KeysetRange range)
    {
        var (conditions, names) = Conditions(dialect, reader, filter.Priority, filter.Requester, filter.Tag, filter.Only);
        MatchSearch(dialect, conditions, filter.Words, named);
        MatchPolicy(conditions, filter.Policy);
        MatchDeployment(dialect, conditions, filter.Service, filter.Environment);
        MatchInitiator(conditions, names, filter.Initiator);
        if (filter.WorkflowId is not null)
        {
            // The index of a workflow includes its history, so it is read only as a set, which has a limit.
            conditions.And($"{dialect.Unindexed("r.workflow_id")} = @workflowId", "workflowId", filter.WorkflowId);
            conditions.AddSet("SELECT id FROM approval_requests WHERE workflow_id = @workflowId");
        }

        var list = new ListBuilder(dialect, order, range, conditions) { Parts = PartsOf(filter) };
        if (filter.Mine)
            return list.Assigned(AssigneesOf(reader), WaitsFor(reader, names));
        string[] assigned = ["a.open", "NOT a.open AND a.decided_at IS NULL"];
        return Visible(list, reader, names, filter.IsOwn, filter.Initiator, "r.status = 'pending'", assigned);
    }

    /// <summary>The approvals that wait for the vote of an approver.</summary>
    public static ListBuilder Waiting(ListDialect dialect, Caller reader)
    {
        var (conditions, order) = (new SqlConditions(), new SortOrder("deadline"));
        var names = new ReaderNames(reader, dialect, conditions.Parameters);
        return new ListBuilder(dialect, order, KeysetRange.Of(order, null, nullsComeLast: true).Single(), conditions)
            .Assigned(AssigneesOf(reader), WaitsFor(reader, names));
    }

    private static string WaitsFor(Caller reader, ReaderNames names) =>
        $"a.open AND {names.HasNotVoted} AND {names.NotOwn}{names.NotOfPredecessor("a")}{names.NotExcludedByReset()}"
        + (reader.Self.Kind == PrincipalKind.Service ? $" AND {CountsForService(names)}" : "")
        + (reader.CanVoteOnAdministration ? "" : $" AND NOT {IsAdministration}")
        + (reader.Is(Roles.Approver) ? "" : $" AND {IsAdministration}");

    /// <summary>Under a named policy, a service can vote only where it is named, and not through a group or the approver role.</summary>
    private static string CountsForService(ReaderNames names) =>
        $"(a.principal {names.IsSelf} OR (SELECT p.policy_name FROM approval_requests p WHERE p.id = a.approval_id) IS NULL)";

    /// <summary>Adds the streams of the approvals that the reader may see. An initiator has a row in <c>approval_assignees</c>, which serves as the index.</summary>
    /// <param name="isOwn">True for only the requests that the reader created or initiated.</param>
    /// <param name="condition">The condition on <c>approval_requests r</c>.</param>
    /// <param name="assigned">The same condition on <c>approval_assignees a</c>, in one part for each index.</param>
    public static ListBuilder Visible(
        ListBuilder list, Caller reader, ReaderNames names, bool isOwn, Principal? initiator, string condition,
        params string[] assigned)
    {
        if (reader.Run is { } run)
        {
            foreach (var part in assigned)
                list.Assigned([InboxRow.KeyOfRun(reader.Self, run)], part);
            return list;
        }

        if (reader.ReadsEverything && !isOwn)
        {
            if (initiator is null)
                return list.Requests(condition);
            foreach (var part in assigned)
                list.Assigned(reader.Is(initiator) ? names.Current : [initiator.Text], part);
            foreach (var requester in reader.Is(initiator) ? names.Requesters : ["r.requester = @initiator"])
                list.Requests($"{condition} AND {requester}");
            return list;
        }

        foreach (var part in assigned.Select(part => part + names.NotOfPredecessor("a")))
        {
            if (reader.Is(Roles.Approver) && !isOwn)
                list.Assigned(AssigneesOf(reader), part);
            else if (reader.IsAdminApprover && !isOwn)
                list.Assigned(AssigneesOf(reader), $"{part} AND ({IsInitiator} OR {IsAdministration})");
            else
                list.Assigned(names.Current, $"{part} AND {IsInitiator}");
        }

        foreach (var part in assigned)
            list.Assigned(names.Logins, $"{part} AND {IsInitiator}");

        // Each name has a stream, because one stream for all would not be in the order of an index.
        foreach (var requester in names.Requesters)
            list.Requests($"{condition} AND {requester}");
        return list;
    }

    /// <summary>Within one priority these indexes have the order of creation, so they serve both orders. Two more would cost every create more than they save.</summary>
    private static string[] PartsOf(PendingFilter filter) => filter switch
    {
        { Sort: PendingSort.Deadline } => [""],
        { Priority: { } only } => [OfPriority(only)],
        { Sort: PendingSort.Created } => [.. Enum.GetValues<Priority>().Select(OfPriority)],
        _ => [""],
    };

    private static string OfPriority(Priority priority) => $" AND a.priority = {(int)priority}";

    /// <summary>The filters that every list has, on <c>approval_requests r</c>.</summary>
    private static (SqlConditions Conditions, ReaderNames Names) Conditions(
        ListDialect dialect, Caller reader, Priority? priority, Principal? requester, string? tag, IReadOnlyList<Guid>? only)
    {
        var conditions = new SqlConditions();
        var names = new ReaderNames(reader, dialect, conditions.Parameters);
        if (only is not null)
            conditions.LimitTo(only);
        if (priority is { } urgency)
            conditions.And("r.priority = @priority", "priority", (int)urgency);
        if (requester is not null)
            conditions.And($"r.requester {names.IsPerson(requester, "requester")}");
        if (tag is not null)
            dialect.MatchTag(conditions, tag);
        return (conditions, names);
    }

    private static void MatchSearch(
        ListDialect dialect, SqlConditions conditions, IReadOnlyList<string> words, ILookup<string, string>? named)
    {
        // An ID is found by the primary key, so the search index needs no entry for it.
        var ids = words.Select(SearchWords.IdIn).OfType<Guid>().ToList();
        foreach (var id in ids)
            conditions.LimitTo([id]);
        var prefixes = words.Where(word => SearchWords.IdIn(word) is null).SelectMany(SearchWords.Prefixes).Distinct(StringComparer.Ordinal).ToList();
        var textOnly = prefixes.FindAll(prefix => named?.Contains(prefix) != true);
        if (textOnly.Count > 0)
            dialect.MatchWords(conditions, textOnly);
        foreach (var prefix in prefixes.Except(textOnly, StringComparer.Ordinal))
            dialect.MatchWordOrRequester(conditions, prefix, named![prefix]);
        if (words.Count > 0 && prefixes.Count + ids.Count == 0)
            conditions.LimitTo([]);
    }

    private static void MatchPolicy(SqlConditions conditions, string? policy)
    {
        if (policy is not null)
            conditions.And("r.policy_name = @policy", "policy", policy);
    }

    /// <summary>The index of deployments includes a service's history in no useful order, so it is read only as a limited set.</summary>
    private static void MatchDeployment(ListDialect dialect, SqlConditions conditions, string? service, string? environment)
    {
        if (environment is not null)
            conditions.And("r.environment = @environment", "environment", environment);
        if (service is null)
            return;
        conditions.And($"{dialect.Unindexed("r.service")} = @service", "service", service);
        var inEnvironment = environment is null ? "" : " AND environment = @environment";
        conditions.AddSet($"SELECT id FROM approval_requests WHERE service = @service{inEnvironment}");
    }

    /// <summary>A user who creates a request is its initiator, although the request stores none.</summary>
    private static void MatchInitiator(SqlConditions conditions, ReaderNames names, Principal? initiator)
    {
        const string Starter = "coalesce(r.initiator, CASE WHEN r.requester LIKE 'user:%' THEN r.requester END)";
        if (initiator is not null)
            conditions.And($"{Starter} {names.IsPerson(initiator, "initiator")}");
    }

    /// <summary>The principals in <c>approval_assignees</c> that include the reader; none for a reader without an inbox.</summary>
    private static IReadOnlyList<string> AssigneesOf(Caller reader) => reader.HasInbox ? NotificationRecipients.Of(reader) : [];
}
