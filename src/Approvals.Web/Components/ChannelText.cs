using Approvals.Channels;

namespace Approvals.Web.Components;

/// <summary>The display names of the channels.</summary>
internal static class ChannelText
{
    public static string Of(string channel) => ChannelTypes.Find(channel)?.Label ?? channel;
}
