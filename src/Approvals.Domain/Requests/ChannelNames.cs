namespace Approvals.Domain.Requests;

/// <summary>The two channels that business rules refer to. The domain receives all other channels as data.</summary>
public static class ChannelNames
{
    /// <summary>Delivers to the default endpoint and to a request's callback.</summary>
    public const string Webhook = "webhook";

    /// <summary>The notifications page, which is the last fallback for every recipient.</summary>
    public const string InApp = "in-app";
}
