namespace Approvals.Channels;

/// <summary>The input of a <see cref="ChannelCheck"/>. <c>doctor</c> runs without the server's services.</summary>
/// <param name="Http">Creates the same clients as in the server.</param>
/// <param name="SendTo">The destination for a test message. If it is null, a check must not send anything that a user would see.</param>
public sealed record ChannelCheckContext(ChannelsOptions Options, IHttpClientFactory Http, string? SendTo)
{
    public const string TestText = "This is a test message from Approvals. No action is required.";

    public bool SendsToEmailAddress => SendTo?.Contains('@', StringComparison.Ordinal) == true;
}
