using System.Data;
using System.Data.Common;
using Approvals.Application.Notifications;
using Approvals.Application.Reading;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Notifications;

internal sealed class NotificationStore(SqlDatabase database) : INotificationStore, IUnreadApprovals
{
    /// <summary>Maximum for each recipient. More are not needed, because subscribers are notified once of all that is new for a recipient.</summary>
    private const int MostArrivals = 200;

    /// <summary>A request for a vote is resolved by the decision, even before the outbox has recorded that.</summary>
    private const string ResolvedAt =
        "coalesce(n.resolved_at, CASE WHEN n.event IN ('requested', 'stageOpened', 'reminder', 'escalated') THEN q.decided_at END)";

    /// <summary>
    /// The reader's vote <c>v</c> that makes the notification read. It covers earlier events, the decision that it caused, and every
    /// request for a vote, because the same row takes the request out of the inbox.
    /// </summary>
    private const string KnownByVote = """
        v.principal = @self AND v.approval_id = n.approval_id
          AND (n.asks OR v.at >= n.created_at
            OR (n.event = 'decided' AND v.at = (SELECT d.decided_at FROM approval_requests d WHERE d.id = n.approval_id)))
        """;

    private const string Joins = $"""
        LEFT JOIN approval_votes v ON {KnownByVote}
        JOIN approval_requests q ON q.id = n.approval_id
        """;

    private readonly SqlDialect dialect = database.Dialect;

    private string? countUnreadSql;

    /// <summary>How many are marked as read in one transaction. A group may have too many for the time limit, and on SQLite votes wait for each transaction.</summary>
    public int MostMarked { get; init; } = 10_000;

    /// <summary>The in-app notifications of a reader, including those that failed because nobody was known for the recipient at that time.</summary>
    private string Mine => $"n.channel = 'in-app' AND n.recipient {dialect.In("@names")} AND n.status <> 'dropped'";

    private string Columns => $"""
        n.id, n.approval_id, n.event, n.recipient, q.title, n.created_at, {ResolvedAt} AS resolved_at,
          coalesce(
            (SELECT min(r.read_at) FROM notification_reads r WHERE r.notification_id = n.id AND r.principal = @self),
            v.at, {RedundantSince}, {ResolvedAt}) AS read_at
        """;

    /// <summary>The vote is looked up for each notification, because a join could read all votes of a person who casts many.</summary>
    private string Unread => $"""
        n.resolved_at IS NULL AND NOT EXISTS (SELECT 1 FROM notification_reads r WHERE r.notification_id = n.id AND r.principal = @self)
          AND (SELECT v.at FROM approval_votes v WHERE {KnownByVote}) IS NULL AND {RedundantSince} IS NULL
        """;

    /// <summary>
    /// A request for a vote counts as it does in the inbox: once, however many reminders follow, and not for a requester who cannot vote.
    /// IS TRUE makes the planner search by request instead of by recipient or requester.
    /// </summary>
    private string RedundantSince => $"""
        CASE WHEN n.asks THEN coalesce(
          (SELECT n.created_at FROM approval_requests o
           WHERE o.id = n.approval_id AND (o.requester = @self AND NOT o.allow_self_approval) IS TRUE),
          (SELECT later.created_at FROM approval_notifications later
           WHERE later.approval_id = n.approval_id AND later.version > n.version AND later.asks AND later.status <> 'dropped'
             AND (later.channel = 'in-app' AND later.resolved_at IS NULL AND later.recipient {dialect.In("@names")}) IS TRUE
           ORDER BY later.version LIMIT 1)) END
        """;

    /// <summary>For a reader with the name <c>@self</c>, whom the recipients <c>@names</c> include. Kept, because every open page asks often.</summary>
    internal string CountUnreadSql => countUnreadSql ??=
        $"SELECT count(*) FROM (SELECT 1 FROM approval_notifications n WHERE {Mine} AND {Unread} AND {Once} LIMIT {INotificationStore.MostCounted}) unread";

    /// <summary>One event is one notification for a reader. Of several recipients the last in order counts: first the own name, then a role, then a group.</summary>
    private string Once => $"""
        NOT EXISTS (
          SELECT 1 FROM approval_notifications m
          WHERE m.approval_id = n.approval_id AND m.version = n.version AND m.event = n.event AND m.channel = 'in-app' AND m.status <> 'dropped'
            AND m.recipient {dialect.In("@names")} AND {dialect.Either("m.recipient COLLATE \"C\" > n.recipient COLLATE \"C\"", "m.recipient > n.recipient")})
        """;

    internal string ListSql(bool unreadOnly, bool isFirstPage) => $"""
        SELECT {Columns}
        FROM {Newest($"{(isFirstPage ? "" : "(n.created_at, n.id) < (@Time, @Id) AND ")}{(unreadOnly ? Unread + " AND " : "")}{Once}")}
        {Joins}
        ORDER BY n.created_at DESC, n.id DESC LIMIT @limit
        """;

    public Task<IReadOnlyList<InAppNotification>> ListAsync(Caller reader, bool unreadOnly, int limit, PageKey? after, CancellationToken cancellationToken) => database.Lists.QueryAsync(
        For(reader, ListSql(unreadOnly, isFirstPage: after is null)),
        new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text, selves = SelvesOf(reader), after?.Time, after?.Id, limit }, Item, cancellationToken);

    public Task<long> CountUnreadAsync(Caller reader, CancellationToken cancellationToken) => database.Lists.QuerySingleOrDefaultAsync(
        For(reader, CountUnreadSql), new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text, selves = SelvesOf(reader) }, row => row.GetInt64(0), cancellationToken);

    public async Task<InAppNotification?> MarkReadAsync(Caller reader, Guid id, CancellationToken cancellationToken) => (await database.Requests.WriteAsync(
        For(reader, $"""
        {MarkRead($"n.id = @id AND {Mine}")};
        SELECT {Columns} FROM approval_notifications n {Joins} WHERE n.id = @id AND {Mine}
        """),
        new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text, selves = SelvesOf(reader), id }, Item, cancellationToken)).SingleOrDefault();

    public async Task<int> MarkReadOfAsync(Caller reader, Guid approvalId, CancellationToken cancellationToken)
    {
        var names = new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text, selves = SelvesOf(reader), approvalId };
        // Mostly there is nothing to mark, and reading costs less than a transaction, for which votes wait on SQLite.
        var unread = await database.Lists.QueryAsync(
            For(reader, $"SELECT n.id FROM approval_notifications n WHERE n.approval_id = @approvalId AND {Mine} AND {Unread} ORDER BY n.id"), names, row => row.GetGuid(0), cancellationToken);
        // One by one, because a statement that locks several rows in an order of its own could wait for the delivery queue, which waits for it.
        foreach (var id in unread)
            await database.Requests.ExecuteAsync(MarkRead("n.id = @id"), new { id, self = reader.Self.Text }, cancellationToken);
        return unread.Count;
    }

    public async Task<IReadOnlyList<Guid>> AmongAsync(Caller reader, IReadOnlyCollection<Guid> approvals, CancellationToken cancellationToken) => await database.Lists.QueryAsync(
        For(reader, $"SELECT DISTINCT n.approval_id FROM approval_notifications n WHERE n.approval_id {database.Dialect.In("@ids")} AND {Mine} AND {Unread}"),
        new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text, selves = SelvesOf(reader), ids = approvals.ToArray() }, row => row.GetGuid(0), cancellationToken);

    public async Task<long> MarkAllReadAsync(Caller reader, Guid? until, CancellationToken cancellationToken)
    {
        var all = 0L;
        // A transaction that marks fewer has found all that were left.
        for (var marked = MostMarked; marked == MostMarked; all += marked)
            marked = await MarkNewestReadAsync(reader, until, cancellationToken);
        return all;
    }

    public Task<IReadOnlyList<NotificationArrival>> ArrivalsAsync(IReadOnlyCollection<string> recipients, TimeSpan window, CancellationToken cancellationToken) =>
        database.Background.QueryAsync(
            $"SELECT n.id, n.recipient FROM {Newest("n.created_at > clock_timestamp() - @window")}", new { names = recipients.ToArray(), window, limit = MostArrivals },
            row => new NotificationArrival(row.GetGuid(0), row.GetString(1)), cancellationToken);

    private Task<int> MarkNewestReadAsync(Caller reader, Guid? until, CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            var isShown = until is null ? "" : "(n.created_at, n.id) <= (SELECT u.created_at, u.id FROM approval_notifications u WHERE u.id = @until) AND ";
            var newest = $"SELECT n.id FROM {Newest($"{isShown}{Unread} AND {Once}")} LIMIT @limit";
            // Locks the rows in order of id, as the delivery queue does, because any other order could cause a deadlock between the two.
            var unread = await connection.QueryAsync(
                For(reader, $"SELECT n.id FROM approval_notifications n WHERE n.id {dialect.InQuery(newest)} ORDER BY n.id {dialect.Lock("FOR NO KEY UPDATE OF n")}"),
                new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text, selves = SelvesOf(reader), until, limit = MostMarked }, row => row.GetGuid(0), cancellationToken);
            await connection.ExecuteAsync(MarkRead($"n.id {dialect.In("@unread")}"), new { unread = unread.ToArray(), self = reader.Self.Text }, cancellationToken);
            return unread.Count;
        },
        cancellationToken);

    private static string[] SelvesOf(Caller reader) => [.. (reader.Person?.NamesNow ?? []).Append(reader.Self).Select(name => name.Text).Distinct(StringComparer.Ordinal)];

    /// <summary>The statement for a reader with several names, under each of which they may have read or voted. Mostly there is one, which is planned best alone.</summary>
    private string For(Caller reader, string sql) =>
        SelvesOf(reader).Length == 1 ? sql : sql.Replace("= @self", dialect.In("@selves"), StringComparison.Ordinal);

    /// <summary>The newest notifications <c>n</c> of each recipient, at most <c>@limit</c> of each, read along one index, however many a group has.</summary>
    /// <param name="condition">On the notifications <c>n</c>.</param>
    private string Newest(string condition) => dialect.Either(
        postgres: $"""
            unnest(@names) AS held (name) CROSS JOIN LATERAL (
              SELECT * FROM approval_notifications n
              WHERE n.channel = 'in-app' AND n.recipient = held.name AND n.status <> 'dropped' AND n.event <> 'notice' AND {condition}
              ORDER BY n.created_at DESC, n.id DESC LIMIT @limit) n
            """,
        // SQLite has no LATERAL. CROSS JOIN keeps the order of the tables.
        sqlite: $"""
            json_each(@names) AS held CROSS JOIN approval_notifications n ON n.id IN (
              SELECT n.id FROM approval_notifications n
              WHERE n.channel = 'in-app' AND n.recipient = held.value AND n.status <> 'dropped' AND n.event <> 'notice' AND {condition}
              ORDER BY n.created_at DESC, n.id DESC LIMIT @limit)
            """);

    /// <summary>Stores when the reader first read the notifications <c>n</c>. A delivery is read as soon as anybody has read it.</summary>
    private static string MarkRead(string condition) => $"""
        INSERT INTO notification_reads (notification_id, principal, read_at)
        SELECT n.id, @self, date_trunc('milliseconds', clock_timestamp()) FROM approval_notifications n WHERE {condition} ON CONFLICT DO NOTHING;
        UPDATE approval_notifications AS n SET status = 'read', read_at = clock_timestamp() WHERE {condition} AND n.status = 'sent'
        """;

    private static InAppNotification Item(DbDataReader row) => new()
    {
        Id = row.GetGuid("id"),
        ApprovalId = row.GetGuid("approval_id"),
        Event = row.GetString("event"),
        Recipient = row.GetString("recipient"),
        Title = row.GetString("title"),
        CreatedAt = row.Time("created_at"),
        ReadAt = row.TimeOrNull("read_at"),
        ResolvedAt = row.TimeOrNull("resolved_at"),
    };
}
