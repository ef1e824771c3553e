using Approvals.Application.Access;
using Approvals.Channels;
using Approvals.Channels.Slack;
using Approvals.Host.Configuration;

namespace Approvals.Host.Operations;

public static class ChannelsSetup
{
    /// <summary>Registers the channels that notify people, and the options for votes that arrive through them.</summary>
    public static IServiceCollection AddChannels(this IServiceCollection services, ServiceSettings settings) => services
        .AddSingleton(new AccessOptions
        {
            MembershipTrust = settings.Auth.MembershipTrust,
            MembersAreApprovers = settings.Channels.Slack.MembersAreApprovers,
            LocalAccounts = settings.Auth.LocalAccounts,
            NamesAreSubjects = settings.Auth is { Jwt.NameClaim: "sub" } and ({ Oidc: not null } or { Jwt.Authority: not null }),
        })
        .AddChannels(settings.Channels, settings.PublicUrl, settings.Templates.Directory);
}
