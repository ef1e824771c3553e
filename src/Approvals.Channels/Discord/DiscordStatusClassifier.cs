namespace Approvals.Channels.Discord;

/// <summary>Maps Discord's responses to results. No other code interprets them.</summary>
public static class DiscordStatusClassifier
{
    /// <param name="status">The HTTP status.</param>
    /// <param name="code">Discord's error code; null when the response has none.</param>
    /// <param name="retryAfter">The delay that Discord asks for; null when it does not ask.</param>
    public static SendResult Classify(int status, int? code, TimeSpan? retryAfter) => (status, code) switch
    {
        ( >= 200 and < 300, _) => new SendResult.Delivered(),
        (429, _) => new SendResult.TryLater("Discord rate limit exceeded.", status, retryAfter) { IsRateLimited = true },
        // The thread is archived, so its messages cannot be edited. The next new message opens it again.
        (_, 50083) => new SendResult.TryLater($"The Discord thread is archived ({code}).", status),
        // Unknown channel, unknown webhook, invalid webhook token.
        (_, 10003 or 10015 or 50027) => new SendResult.GiveUp($"The Discord webhook no longer exists ({code}).", status, DisablesDestination: true),
        _ when HttpRetry.MaySucceed(status) => HttpRetry.TryLater($"Discord returned {status}.", status, retryAfter),
        _ => new SendResult.GiveUp($"Discord rejected the message ({code ?? status}).", status),
    };
}
