namespace Approvals.Channels.Slack;

/// <summary>The state of this node's Socket Mode connection, for the health check.</summary>
public sealed class SlackSocketStatus
{
    private volatile State current = new(IsConnected: false, "the first connection to Slack is not open yet");

    public State Current
    {
        get => current;
        internal set => current = value;
    }

    /// <param name="Text">Names the host or the cause. It never contains the connection URL, which is a secret.</param>
    /// <param name="IsRedundant">Slack refused the connection because the app has enough others, so buttons still work.</param>
    public sealed record State(bool IsConnected, string Text, bool IsRedundant = false);
}
