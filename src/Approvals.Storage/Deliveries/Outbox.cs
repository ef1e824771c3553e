using System.Data;
using System.Data.Common;
using Approvals.Application.Changes;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Approvals.Domain.Audit;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Npgsql;

namespace Approvals.Storage.Deliveries;

/// <summary>The table <c>approval_intents</c>.</summary>
internal sealed class Outbox(SqlDatabase database, QueueStarts starts, RecentCommits? recent = null) : IOutbox
{
    /// <summary>Events of a newer version must not take the places of the others in a batch.</summary>
    private static readonly string[] KnownEvents = [.. Enum.GetValues<NotificationKind>().Select(kind => EnumNames.Of(kind))];

    private readonly OutboxStatements statements = new(database.Dialect);
    private readonly OutboxFacts facts = new(database.Dialect);

    private ISqlPool Pool => database.Deliveries;

    public Task<IReadOnlyList<OutboxMessage>> ReadAsync(
        WorkQuery which, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken) => Pool.ReadAsync(
        async connection =>
        {
            var restored = new RestoredApprovals(recent);
            var values = new
            {
                ids = which.Approvals?.ToArray(),
                heads = restored.Retain(which.Approvals ?? []),
                shards = which.Shards.ToArray(),
                which.Limit,
                known = KnownEvents,
                DeliveryStatements.Priorities,
                starts.Current.Outbox,
            };
            var messages = await connection.QueryAsync(
                statements.Read(which),
                values,
                row => EnumNames.Find<NotificationKind>(row.GetString("event")) is not { } kind || restored.Of(row) is not { } approval ? null : new OutboxMessage
                {
                    ApprovalId = approval.Id,
                    Version = row.GetInt32("version"),
                    Event = kind,
                    Priority = (Priority)row.GetInt32("priority"),
                    Channels = row.Texts("channels"),
                    Recipients = row.Texts("recipients"),
                    Approval = approval,
                    CreatedAt = row.Time("created_at"),
                    Now = row.Time("now"),
                    CommentBy = row.TextOrNull("payload") is { } payload
                        ? EventCodec.Read(approval.Id, row.GetInt32("version"), row.Time("created_at"), payload).Actor?.Text : null,
                },
                cancellationToken);
            return await facts.AddToAsync(connection, [.. messages.OfType<OutboxMessage>()], peopleOf, cancellationToken);
        },
        cancellationToken);

    public async Task<IReadOnlySet<Guid>> WriteAsync(IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken)
    {
        try
        {
            // The deliveries hardly ever exist already, and looking for each one first costs PostgreSQL a third of the insert.
            return await WriteAsync(plans, skipsExisting: database.Dialect.Either(postgres: false, sqlite: true), cancellationToken);
        }
        catch (JournalException failure) when (failure.InnerException is PostgresException { SqlState: PostgresErrorCodes.UniqueViolation })
        {
            return await WriteAsync(plans, skipsExisting: true, cancellationToken);
        }
    }

    private Task<IReadOnlySet<Guid>> WriteAsync(
        IReadOnlyList<DeliveryPlan> plans, bool skipsExisting, CancellationToken token) => Pool.TransactionAsync<IReadOnlySet<Guid>>(
        async connection =>
        {
            // The oldest event stands for all events of its approval. If it is gone, another node has already written the deliveries.
            var (ids, messages) = KeysOf(plans.Select(plan => plan.Message).DistinctBy(message => message.ApprovalId));
            var locked = (await connection.QueryAsync(
                statements.Lock, new { ids, messages }, row => row.GetGuid(0), token)).ToHashSet();
            if (locked.Count > 0)
                await WriteAsync(connection, [.. plans.Where(plan => locked.Contains(plan.Message.ApprovalId))], skipsExisting, token);
            return locked;
        },
        token);

    private Task<int> WriteAsync(
        DbConnection connection, IReadOnlyList<DeliveryPlan> plans, bool skipsExisting, CancellationToken cancellationToken)
    {
        var rows = plans.SelectMany(plan => plan.Deliveries.Select(
            made => new NewDeliveryRow(made, plan.Message.ApprovalId, plan.Message.Version, plan.Message.Priority, plan.Message.CreatedAt))).ToList();
        var (obsolete, resolved) = (plans.SelectMany(plan => plan.Obsolete).ToArray(), plans.SelectMany(plan => plan.Resolved).ToArray());
        var replaced = plans.SelectMany(plan => plan.Replaced).ToArray();
        var (ids, messages) = KeysOf(plans.Select(plan => plan.Message));
        return connection.ExecuteAsync(
            statements.Write(skipsExisting, rows.Count > 0, obsolete.Length > 0, resolved.Length > 0, replaced.Length > 0),
            new { rows = RowsParameter.Of(rows), sentAtOnce = DeliveryJson.SentAtOnce(plans[0].Message.Now), obsolete, resolved, replaced, ids, messages }, cancellationToken);
    }

    private static (Guid[] Ids, string[] Messages) KeysOf(IEnumerable<OutboxMessage> messages) =>
        ([.. messages.Select(message => message.ApprovalId)], [.. messages.Select(message => $"{message.ApprovalId} {message.Version}")]);
}
