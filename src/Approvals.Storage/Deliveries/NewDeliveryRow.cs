using Approvals.Application.Deliveries;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;

namespace Approvals.Storage.Deliveries;

/// <summary>The row of a new delivery, for <see cref="SqlDialect.Rows"/>.</summary>
internal sealed class NewDeliveryRow(NewDelivery delivery, Guid approvalId, int version, Priority priority, DateTimeOffset createdAt)
{
    public const string Columns = """
        id uuid, approval_id uuid, version integer, event text, priority smallint, created_at timestamptz, shard smallint, recipient text, channel text,
        destination text, template text, status text, asks boolean, update_only boolean, last_error text, note text, fallbacks text[],
        not_before timestamptz, resolved boolean
        """;

    public Guid Id => delivery.Id;

    public Guid ApprovalId => approvalId;

    public int Version => version;

    public string Event => EnumNames.Of(delivery.Event);

    public int Priority => (int)(delivery is { UpdateOnly: true, Template: not MessageTemplates.Decided } ? IDeliveryQueue.UpdatePriority : priority);

    public DateTimeOffset CreatedAt => createdAt;

    public int Shard => Application.Cluster.Shard.Of(approvalId);

    public string Recipient => delivery.Recipient;

    public string Channel => delivery.Channel;

    public string Destination => delivery.Destination;

    public string Template => delivery.Template;

    public string Status => EnumNames.Of(delivery.Status);

    public bool Asks => delivery.IsVoteRequest;

    public bool UpdateOnly => delivery.UpdateOnly;

    public bool Resolved => delivery.IsResolved;

    public string? LastError => delivery.Error;

    public string? Note => delivery.Note;

    public IReadOnlyList<string> Fallbacks => delivery.Fallbacks ?? [];

    public DateTimeOffset? NotBefore => delivery.NotBefore;
}
