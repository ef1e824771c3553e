InAppNotification:
  description: A notification in your in-app inbox.
  fields:
    id: The ID that you use to mark the notification as read.
    approvalId: The ID of the request that the notification is about.
    event: >-
      The event that caused the notification: `requested`, `stageOpened`, `voteCast`, `voteRetracted`, `delegated`, `delegationRevoked`,
      `commented`, `reminder`, `escalated`, `held`, `decided`, `revoked`, `resultReported` or `undelivered`.
    recipient: >-
      The addressee: your principal, one of your groups, or `role:approver` for all approvers.
    title: The title of the request that the notification is about.
    createdAt: The time at which the notification was created.
    readAt: The time at which you read the notification, or at which it stopped needing your attention. Null if the notification is unread.
    resolvedAt: The time at which the notification stopped needing action, such as when the request was decided. Null until then.

NotificationPage:
  description: One page of your in-app notifications.
  fields:
    items: The notifications, newest first.
    nextCursor: &nextCursor The value to pass as `cursor` to get the next page. Null on the last page.

UnreadCount:
  description: The number of your unread in-app notifications.
  fields:
    unread: The number of unread notifications, capped at 1,000.

PersonalPreferences:
  description: A person's notification, time zone and out-of-office settings.
  fields:
    channels: >-
      The notification channels in order of preference, keyed by [event](../operate/delivery.md#preferences-quiet-hours-and-out-of-office).
      An empty list mutes an event, and an omitted event uses the request's channels.
    timeZone: The IANA time zone in which pages show times, such as `Europe/Berlin`. Null if the person has not chosen a time zone.
    quietHours: The daily period in which messages are held. Null if there is none.
    outOfOffice: The period in which the person's votes are delegated automatically. Null if there is none.

QuietHours:
  description: A daily period that holds messages, except for critical requests and in-app notifications. The period can span midnight.
  fields:
    from: The local start time as `HH:mm`, such as `22:00`. Inclusive.
    to: The local end time as `HH:mm`, such as `07:00`. Exclusive, and must differ from `from`.
    timeZone: The IANA time zone of both times. Defaults to the `timeZone` of the preferences, and is required without it.

OutOfOfficePeriod:
  description: An absence during which a person's votes are delegated automatically.
  fields:
    from: The start of the absence. Inclusive.
    to: The end of the absence. Exclusive, and must be later than `from`.
    delegate: The user who receives the votes, as `user:NAME`. You cannot name yourself.

DeliveryRecord:
  description: The delivery of one notification to one destination on one channel.
  fields:
    id: The ID that you use to retry the delivery.
    approvalId: The ID of the request that the notification is about. If `event` is `notice`, the ID identifies an announcement instead.
    channel: >-
      The notification channel: one of {channels}.
    recipient: >-
      The addressee, such as a principal, `role:approver` for all approvers, or `callback:NAME` for a webhook endpoint. Null if you lack
      permission to see the recipient.
    event: >-
      The event that caused the notification: `requested`, `stageOpened`, `voteCast`, `voteRetracted`, `delegated`, `delegationRevoked`,
      `commented`, `reminder`, `escalated`, `held`, `decided`, `revoked`, `resultReported`, `undelivered` or `notice`.
    template: The name of the message template, such as `approval-requested`.
    status: The current state of the delivery.
    attempts: The number of times that the server has tried to send the notification.
    lastError: The most recent error message. Null if there is none. Only auditors and operators see this value.
    history: The delivery attempts, oldest first.
    createdAt: The time at which the delivery was created.
    sentAt: The time at which the notification was sent successfully. Null until then.
    readAt: The time at which someone read the in-app notification. Null until then, and for other channels.

DeliveryAttempt:
  description: One attempt to send a notification.
  fields:
    at: The time of the attempt.
    status: The result of the attempt, such as `sent` or `failed`.
    code: The receiver's HTTP status code or SMTP reply code. Null if there was none.
    error: The reason that the attempt failed. Null on success. Only auditors and operators see this value.
    durationMs: &durationMs How long the attempt took, in milliseconds.

DeliveryStatus:
  description: |-
    The state of a delivery.

    - `pending`: The notification is waiting for its first attempt or a retry.
    - `sent`: The receiver accepted the notification.
    - `read`: Someone read the in-app notification.
    - `failed`: The notification could not be sent, and is not retried automatically.
    - `dropped`: The notification became obsolete, or was a progress update that could not be sent.

DeliveryPage:
  description: The notification deliveries of one request.
  fields:
    items: All retained deliveries. The server deletes finished deliveries after `Channels:Retention`.

DeliveryList:
  description: One page of notification deliveries across all requests.
  fields:
    items: The deliveries, newest first.
    nextCursor: *nextCursor

PreviewBody:
  description: >-
    The parameters for rendering a [notification template](../operate/delivery.md#customize-notification-templates) without sending it.
  fields:
    template: >-
      The template to render: `approval-requested`, `approval-reminder`, `approval-escalated`, `approval-progress`, `approval-decided`,
      `approval-failed`, `approval-undelivered` or `approval-digest`.
    channel: >-
      The channel to render for: one of {channels with templates}.
    part: >-
      The part to render: `subject`, `text` or `html` for email, `json` for chat channels, or `text` for `in-app`. Defaults to all of the
      channel's parts.
    source: Handlebars source to render instead of the stored template. Requires `part` if the channel has several parts.
    approvalId: The ID of the request whose data fills the template. Defaults to a sample request.

PreviewView:
  description: A rendered notification.
  fields:
    template: The name of the template that was rendered.
    channel: The channel that the notification was rendered for.
    parts: The rendered content, keyed by part name, such as `subject`, `text` and `html`.

WebhookTestView:
  description: The result of sending a test event to a webhook endpoint.
  fields:
    id: The ID of the test event, which the endpoint receives in the `webhook-id` header.
    status: >-
      `sent` if the endpoint returned a 2xx status, and otherwise `failed`.
    code: The HTTP status code that the endpoint returned. Null if there was no response.
    error: The reason that the test failed. Null on success.
    durationMs: *durationMs
