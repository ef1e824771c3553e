namespace Approvals.Channels.Slack;

/// <summary>
/// Maps the error codes of the Web API and of incoming webhooks to results. No other code interprets them. For an unknown code the HTTP status
/// decides.
/// </summary>
public static class SlackStatusClassifier
{
    /// <summary>
    /// Whether the message to update was deleted, or the workspace forbids late changes. Nobody can do anything about it, so the update counts as done.
    /// </summary>
    public static bool IsAboutEarlierMessage(string error) => error is "message_not_found" or "cant_update_message" or "edit_window_closed" or "is_inactive";

    /// <summary>Whether Slack refuses a reply only because of the message to which it replies, so that the text can be a message of its own.</summary>
    public static bool IsAboutThread(string error) =>
        error is "thread_not_found" or "cannot_reply_to_message" or "restricted_action_non_threadable_channel" or "restricted_action_thread_locked";

    public static SendResult Classify(string error, int? status, TimeSpan? retryAfter) => error switch
    {
        "ratelimited" or "rate_limited" or "message_limit_exceeded" => new SendResult.TryLater("Slack rate limit exceeded.", status, retryAfter) { IsRateLimited = true },

        // An operator can correct these in Slack or in the settings, and then a retry succeeds.
        "invalid_auth" or "not_authed" or "account_inactive" or "token_revoked" or "token_expired" or "two_factor_setup_required"
            or "not_allowed_token_type" or "is_bot" or "enterprise_is_restricted" =>
            Outage($"Slack rejected Channels:Slack:BotToken ({error}).", status),
        "missing_scope" or "no_permission" or "access_denied" or "accesslimited" or "app_access_restricted" or "ekm_access_denied"
            or "team_access_not_granted" or "action_prohibited" or "messages_tab_disabled" =>
            Outage($"The Slack app is missing a required permission ({error}).", status),
        "not_in_channel" or "restricted_action" or "restricted_action_read_only_channel" or "restricted_action_thread_only_channel"
            or "restricted_action_non_threadable_channel" or "restricted_action_thread_locked" or "posting_to_general_channel_denied" =>
            Outage($"The Slack app cannot post in this channel. Invite the app or allow it to post ({error}).", status),
        // Slack says this also of a private channel that exists. From a webhook it comes with status 404 and means that the channel was deleted.
        "channel_not_found" when status == 200 =>
            Outage($"The Slack channel was not found. If it is private, invite the app ({error}).", status),
        "team_not_found" =>
            Outage($"An app installed organization-wide requires a Slack channel ID, such as C0123456789, instead of a name ({error}).", status),

        // The workspace or the channel is moving, and comes back by itself.
        "org_login_required" or "team_added_to_org" or "external_channel_migrating" =>
            Outage($"Slack is migrating the workspace or the channel ({error}).", status),

        // The recipient or the webhook does not exist.
        "channel_not_found" or "is_archived" or "channel_is_archived" or "user_not_found" or "users_not_found" or "user_disabled"
            or "user_not_visible" or "user_not_in_channel" or "cannot_dm_bot" or "user_is_restricted" or "invalid_user_combination" =>
            new SendResult.GiveUp($"The Slack recipient was not found ({error}).", status),
        "no_service" or "no_service_id" or "no_team" or "team_disabled" or "invalid_token" =>
            new SendResult.GiveUp($"The Slack webhook no longer exists ({error}).", status, DisablesDestination: true),

        _ when IsAboutEarlierMessage(error) || error == "block_mismatch" =>
            new SendResult.GiveUp($"The Slack message cannot be updated ({error}).", status),

        // These are defects of our code or of a template, so the same message would fail again.
        "invalid_blocks" or "invalid_blocks_format" or "msg_too_long" or "msg_blocks_too_long" or "no_text" or "invalid_arguments" or "invalid_arg_name"
            or "invalid_array_arg" or "invalid_payload" or "invalid_json" or "invalid_charset" or "invalid_form_data" or "invalid_post_type" or "missing_post_type"
            or "too_many_attachments" or "invalid_attachments" or "attachment_payload_limit_exceeded" or "markdown_text_conflict"
            or "invalid_metadata_format" or "invalid_metadata_schema" or "metadata_too_large" or "metadata_must_be_sent_from_app"
            or "method_deprecated" or "deprecated_endpoint" =>
            new SendResult.GiveUp($"Slack rejected the message as invalid ({error}).", status),

        _ when status is >= 300 and < 500 && !HttpRetry.MaySucceed(status.Value) => new SendResult.GiveUp($"Slack rejected the message ({error}).", status),
        _ => HttpRetry.TryLater($"Slack returned {error}.", status, retryAfter),
    };

    private static SendResult.TryLater Outage(string reason, int? status) => new(reason, status) { IsOutage = true };
}
