using System.Collections.Concurrent;
using Approvals.Application.Deliveries;
using Approvals.Application.Idempotency;
using Approvals.Application.Notifications;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>Keeps in-app notifications, deliveries, preferences and idempotency keys in dictionaries.</summary>
internal sealed class FakeDeliveries : INotificationStore, IDeliveryLog, IPreferenceStore, IIdempotencyKeyStore, ICollectedDecisions
{
    private static readonly DateTimeOffset Now = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private readonly ConcurrentDictionary<string, (string BodyHash, string Target)> targets = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Guid> openKeys = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<Guid, string> collectors = new();

    public ConcurrentDictionary<Guid, InAppNotification> Items { get; } = new();

    public ConcurrentDictionary<Guid, DeliveryRecord> Records { get; } = new();

    public ConcurrentDictionary<Principal, PersonalPreferences> Preferences { get; } = new();

    public Task<IReadOnlyList<InAppNotification>> ListAsync(Caller reader, bool unreadOnly, int limit, PageKey? after, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<InAppNotification>>(
            [.. Of(reader).Where(notification => !unreadOnly || notification.ReadAt is null).Where(notification => after is null || notification.CreatedAt < after.Time)
                .OrderByDescending(notification => notification.CreatedAt).Take(limit)]);

    public Task<long> CountUnreadAsync(Caller reader, CancellationToken cancellationToken) => Task.FromResult(Of(reader).LongCount(notification => notification.ReadAt is null));

    public Task<InAppNotification?> MarkReadAsync(Caller reader, Guid id, CancellationToken cancellationToken) =>
        Task.FromResult(Of(reader).Any(notification => notification.Id == id) ? Items[id] = Items[id] with { ReadAt = Items[id].ReadAt ?? Now } : null);

    public Task<int> MarkReadOfAsync(Caller reader, Guid approvalId, CancellationToken cancellationToken)
    {
        var unread = Of(reader).Where(notification => notification.ReadAt is null && notification.ApprovalId == approvalId).ToList();
        foreach (var notification in unread)
            Items[notification.Id] = notification with { ReadAt = Now };
        return Task.FromResult(unread.Count);
    }

    public Task<long> MarkAllReadAsync(Caller reader, Guid? until, CancellationToken cancellationToken)
    {
        var unread = Of(reader).Where(notification => notification.ReadAt is null && (until is not { } newest || notification.CreatedAt <= Items[newest].CreatedAt)).ToList();
        foreach (var notification in unread)
            Items[notification.Id] = notification with { ReadAt = Now };
        return Task.FromResult((long)unread.Count);
    }

    public Task<IReadOnlyList<NotificationArrival>> ArrivalsAsync(IReadOnlyCollection<string> recipients, TimeSpan window, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<NotificationArrival>>(
            [.. Items.Values.Where(notification => recipients.Contains(notification.Recipient)).Select(notification => new NotificationArrival(notification.Id, notification.Recipient))]);

    public Task<IReadOnlyList<DeliveryRecord>> OfApprovalAsync(Guid approvalId, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<DeliveryRecord>>([.. Records.Values.Where(record => record.ApprovalId == approvalId)]);

    public Task<DeliveryRecord?> RetryAsync(Guid id, string? key, CancellationToken cancellationToken) =>
        Task.FromResult(Records.TryGetValue(id, out var record) ? Records[id] = record with { Status = DeliveryStatus.Pending } : null);

    public Task EraseTextsAsync(Guid approvalId, CancellationToken cancellationToken)
    {
        foreach (var record in Records.Values.Where(record => record.ApprovalId == approvalId))
            Records[record.Id] = record with { LastError = null };
        return Task.CompletedTask;
    }

    public Task<PersonalPreferences> FindAsync(UserKey user, CancellationToken cancellationToken) =>
        Task.FromResult(Preferences.GetValueOrDefault(user.Name) ?? PersonalPreferences.None);

    public Task PutAsync(UserKey user, PersonalPreferences preferences, CancellationToken cancellationToken)
    {
        Preferences[user.Name] = preferences;
        return Task.CompletedTask;
    }

    public Task<bool> TryReplaceAsync(UserKey user, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<string?> FirstTargetAsync(IdempotencyKey key, string target, CancellationToken cancellationToken)
    {
        var first = targets.GetOrAdd(key.Scope, (key.BodyHash, target));
        return Task.FromResult(first.BodyHash == key.BodyHash ? first.Target : null);
    }

    public Task<Guid> FindOpenAsync(string key, Guid id, CancellationToken cancellationToken) =>
        Task.FromResult(openKeys.AddOrUpdate(key, id, (_, open) => collectors.ContainsKey(open) ? id : open));

    public Task<bool> CollectAsync(Guid id, string collector, CancellationToken cancellationToken) => Task.FromResult(collectors.GetOrAdd(id, collector) == collector);

    private IEnumerable<InAppNotification> Of(Caller reader) =>
        Items.Values.Where(notification => notification.Recipient == reader.Self.Text || reader.Groups.Any(group => group.Text == notification.Recipient));
}
