namespace Approvals.Channels.Slack;

/// <summary>Slack refused a call.</summary>
/// <param name="error">Slack's error code, or <c>http_STATUS</c> when there was none.</param>
/// <param name="status">The HTTP status.</param>
/// <param name="retryAfter">The delay that Slack asks for; null when it does not ask.</param>
public sealed class SlackException(string error, int status, TimeSpan? retryAfter) : Exception($"Slack returned {error} ({status}).")
{
    public string Error { get; } = error;

    public SendResult ToResult() => SlackStatusClassifier.Classify(Error, status, retryAfter);
}
