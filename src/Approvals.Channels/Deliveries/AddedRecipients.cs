using Approvals.Application.Deliveries;
using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Channels.Deliveries;

/// <summary>Keeps a requester who is bound to a named policy from sending the request's content to outsiders.</summary>
internal sealed class AddedRecipients(
    MemberRecipients members, IKnownPeopleStore people, INamedPolicyStore policies, ChannelsOptions options)
{
    /// <returns>Null if the delivery may be sent.</returns>
    /// <exception cref="Application.Journal.JournalException">The database is unavailable.</exception>
    public async Task<SendResult.GiveUp?> FindRefusalAsync(LeasedDelivery delivery, CancellationToken cancellationToken)
    {
        if (delivery is not { UpdateOnly: false, Approval.Request.Policy: { } policy } || !members.IsOnlyListed(delivery))
            return null;
        var address = Principal.Parse(delivery.Recipient).Name;
        var domain = address[(address.LastIndexOf('@') + 1)..];
        var isTrusted = ChannelTypes.All.Any(type => type.TrustsAddress(options, address));
        if (isTrusted || await people.IsKnownDomainAsync(domain, cancellationToken))
            return null;
        // A policy's own list replaces the request's.
        var versions = (await policies.HistoryAsync(policy.Name, cancellationToken)).Select(change => change.ToPolicy());
        if (versions.Any(version => version.Version == policy.Version && version.Document.NotifyUsers is not null))
            return null;
        return new SendResult.GiveUp(
            $"Cannot notify {address}: the request added this address, and no known person has its domain. "
            + "Add the address to the policy's notifyUsers, or the domain to Channels:Email:AllowedDomains.");
    }
}
