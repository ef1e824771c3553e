namespace Approvals.Channels.Webhook;

/// <summary>Maps the HTTP status of an endpoint to a result. No other code interprets it.</summary>
public static class WebhookStatusClassifier
{
    public static SendResult Classify(int status, TimeSpan? retryAfter) => status switch
    {
        >= 200 and < 300 => new SendResult.Delivered(Code: status),
        >= 300 and < 400 => new SendResult.GiveUp($"The endpoint returned a redirect ({status}). Redirects are not followed.", status),
        410 => new SendResult.GiveUp("The endpoint no longer exists (410).", status, DisablesDestination: true),
        429 or 503 => HttpRetry.TryLater($"The endpoint is busy ({status}).", status, retryAfter),
        _ when HttpRetry.MaySucceed(status) => HttpRetry.TryLater($"The endpoint returned {status}.", status, retryAfter),
        // Programs answer so while they are replaced, or while their clock or secret is wrong.
        _ => new SendResult.TryLater($"The endpoint rejected the message ({status}).", status, retryAfter) { IsRefusal = true },
    };
}
