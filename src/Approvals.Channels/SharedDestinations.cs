using Approvals.Application.Setup;
using Approvals.Application.Silence;
using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>Reads only the settings, because <c>doctor</c> runs without the channels.</summary>
public sealed class SharedDestinations(ChannelsOptions options, IInstallation installation) : ISharedDestinations
{
    public async Task<IReadOnlyList<Principal>> FindAsync(
        IReadOnlyList<Principal> groups, IReadOnlyList<string>? channels, CancellationToken cancellationToken)
    {
        var used = channels ?? await ReadDefaultChannelsAsync(cancellationToken);
        return [.. groups.Where(group => used.Any(channel => Reaches(channel, group)))];
    }

    private async Task<IReadOnlyList<string>> ReadDefaultChannelsAsync(CancellationToken cancellationToken)
    {
        if (options.DefaultOfNewInstallation is not { } channels || await installation.KeepsInAppDefaultAsync(cancellationToken))
            return options.Default;
        return channels;
    }

    private bool Reaches(string channel, Principal group)
    {
        var recipient = new Recipient(group.Text, options.Groups.GetValueOrDefault(group));
        return ChannelTypes.Find(channel)?.HasSharedDestination(options, recipient) == true;
    }
}
