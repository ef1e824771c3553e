namespace Approvals.Channels.Teams;

/// <summary>Maps the HTTP status of the workflow to a result. No other code interprets it.</summary>
public static class TeamsStatusClassifier
{
    public static SendResult Classify(int status, TimeSpan? retryAfter) => status switch
    {
        >= 200 and < 300 => new SendResult.Delivered(),
        // The workflow takes cards only from people of the organisation. An operator can let anyone call it.
        401 or 403 => new SendResult.TryLater($"The Teams workflow denied access ({status}).", status) { IsOutage = true },
        404 or 410 => new SendResult.GiveUp($"The Teams workflow no longer exists ({status}).", status, DisablesDestination: true),
        _ when HttpRetry.MaySucceed(status) => HttpRetry.TryLater($"The Teams workflow returned {status}.", status, retryAfter),
        _ => new SendResult.GiveUp($"The Teams workflow rejected the card ({status}).", status),
    };
}
