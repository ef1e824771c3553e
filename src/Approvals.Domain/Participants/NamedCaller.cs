using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>
/// Makes the caller for a channel that proves a name but has no token, such as a Slack user or the holder of a confirm link. The caller gets only the
/// role approver, and only if the request names the person or one of their groups, or if somebody delegated a vote to them. To vote in a stage that
/// is open to everybody with the role, the person must be known to have the role, unless the operator gives the role to everybody in this
/// channel.
/// </summary>
public static class NamedCaller
{
    /// <summary>The caller for one approval.</summary>
    /// <param name="groups">The groups that the newest credential of the person showed.</param>
    /// <param name="hasLostRole">
    /// True if the newest credential did not show the role approver. Being named in a request does not give the role back to such a person.
    /// </param>
    /// <param name="everybodyApproves">True if the person is known to have the role, or if everybody in this channel has it.</param>
    /// <param name="identity">Who the person is under any name; null if only the name is known.</param>
    /// <param name="isSignedOut">True if an operator signed the person out, and they have not signed in since.</param>
    public static Caller For(
        Approval approval,
        Principal person,
        IReadOnlyCollection<Principal> groups,
        bool hasLostRole,
        Channel channel,
        string? address = null,
        bool everybodyApproves = false,
        Person? identity = null,
        bool isSignedOut = false)
    {
        var caller = new Caller(person, groups, Roles.None, channel) { Address = address, Person = identity, IsUnconfirmed = isSignedOut };
        // Whoever has left gets no role, because they could vote wherever anybody with the role can.
        if (identity is { IsActive: false })
            return caller;
        return everybodyApproves || (!hasLostRole && VotingRight.Of(approval, caller).Principals.Count > 0) ? caller with { Roles = Roles.Approver } : caller;
    }
}
