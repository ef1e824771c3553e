using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Web.Inbox;

/// <summary>A part of the queue: the requests of one agent, or those of all others that are due at about the same time.</summary>
/// <param name="Name">Null in a list that has no groups, and for an agent.</param>
public sealed record QueueGroup(string? Name, IReadOnlyList<Approval> Items)
{
    private static readonly TimeSpan Soon = TimeSpan.FromHours(2);

    /// <summary>Whose requests these are; null for those of all others.</summary>
    public Principal? Agent { get; init; }

    /// <summary>What is known of the agent.</summary>
    public AgentProfile? Profile { get; init; }

    /// <summary>The groups of a list in the order of deadlines, by their first request. Those without a request are left out.</summary>
    /// <param name="zone">Where the reader's day ends.</param>
    /// <param name="agents">Who the agents are.</param>
    public static IReadOnlyList<QueueGroup> Of(IReadOnlyList<Approval> items, DateTimeOffset now, NamedTimeZone zone, IReadOnlyDictionary<Principal, AgentProfile> agents) =>
    [
        .. items.GroupBy(approval => agents.ContainsKey(approval.Request.Requester) ? approval.Request.Requester.Text : NameOf(approval.Deadline, now, zone)).Select(group =>
            agents.GetValueOrDefault(group.First().Request.Requester) is { } profile
                ? new QueueGroup(null, [.. group]) { Agent = group.First().Request.Requester, Profile = profile }
                : new QueueGroup(group.Key, [.. group])),
    ];

    private static string NameOf(DateTimeOffset? deadline, DateTimeOffset now, NamedTimeZone zone) => deadline switch
    {
        { } end when end - now < Soon => "Due soon",
        { } end when LocalTime.ToLocalTime(end, zone).Date == LocalTime.ToLocalTime(now, zone).Date => "Today",
        _ => "Later",
    };
}
