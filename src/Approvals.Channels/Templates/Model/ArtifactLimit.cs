namespace Approvals.Channels.Templates.Model;

/// <summary>How much of a request a message can include.</summary>
/// <param name="Characters">The space for all artifacts together. The values and the description each get as much.</param>
/// <param name="ApproveWhenTruncated">True to offer Approve even if the request does not fit.</param>
public sealed record ArtifactLimit(int Characters, bool ApproveWhenTruncated = false)
{
    public const int UsualCharacters = 9_000;

    /// <summary>The limit for a message that belongs to no channel, such as a sample.</summary>
    public static ArtifactLimit OfSamples { get; } = new(UsualCharacters) { Warning = 2_900 };

    /// <summary>The most values, if the receiver limits their number.</summary>
    public int Values { get; init; } = int.MaxValue;

    /// <summary>The longest warning, if the receiver limits the length of one text.</summary>
    public int Warning { get; init; } = int.MaxValue;

    /// <summary>The <see cref="ChannelType.Limit"/> of a channel.</summary>
    public static ArtifactLimit For(string channel, bool approveWhenTruncated = false) =>
        ChannelTypes.All.Single(type => type.Name == channel).Limit with { ApproveWhenTruncated = approveWhenTruncated };

    /// <summary>False if no message has room for this many values.</summary>
    public static bool CanShow(int values) => ChannelTypes.All.Any(type => values * MessageFacts.CostOfLine <= type.Limit.Characters);

    /// <summary>The entries of a digest. A digest has no artifacts to shorten, so it gets fewer entries when no space is left.</summary>
    public int ItemsOf(int usual) => Characters == 0 ? usual / 2 : usual;

    /// <summary>Writes a message, and rewrites it with less space until the receiver can accept it or no space is left.</summary>
    public T Fit<T>(Func<ArtifactLimit, T> write, Func<T, bool> fits)
    {
        const int MinCharacters = 500;
        for (var limit = this; ; limit = limit with { Characters = limit.Characters > MinCharacters ? limit.Characters * 2 / 3 : 0 })
        {
            var message = write(limit);
            if (limit.Characters == 0 || fits(message))
                return message;
        }
    }
}
