using System.Collections.Frozen;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Silence;

namespace Approvals.Web.Inbox;

/// <param name="Next">The address of the next page; null on the last page.</param>
public sealed record InboxModel(InboxQuery Query, ApprovalList Found, string? Next, DateTimeOffset Now)
{
    /// <summary>The parts of the list; the requests in <see cref="Found"/> have the same order.</summary>
    public required IReadOnlyList<QueueGroup> Groups { get; init; }

    /// <summary>The names that the policy filter offers.</summary>
    public IReadOnlyList<string> Policies { get; init; } = [];

    /// <summary>The requests about which the user has an unread notification.</summary>
    public IReadOnlyList<Guid> Unread { get; init; } = [];

    /// <summary>The requests that too few people can vote on.</summary>
    public IReadOnlyList<Guid> Stranded { get; init; } = [];

    /// <summary>What the deadline would do to the requests that approve on timeout, as far as that could be read.</summary>
    public IReadOnlyDictionary<Guid, SilenceOutcome> Forecasts { get; init; } = FrozenDictionary<Guid, SilenceOutcome>.Empty;

    /// <summary>The result of <see cref="IWaitingCount"/> if the list is the whole inbox; otherwise null.</summary>
    public int? Waiting { get; init; }

    /// <summary>The number beside the heading. A plus sign means that there are more.</summary>
    public string Count => Waiting switch
    {
        >= IWaitingCount.Max => $"{IWaitingCount.Max - 1}+",
        { } waiting => $"{waiting}",
        null => $"{OnPage}{(Next is null ? "" : "+")}",
    };

    public int OnPage => Found.Items.Count + Found.Unreadable.Count;

    /// <summary>The number of requests on later pages; null if it is not known.</summary>
    public int? OnLaterPages => Next is null ? 0 : Waiting < IWaitingCount.Max ? Math.Max(0, Waiting.Value - OnPage) : null;

    /// <summary>A filtered list is not called Inbox, because its number differs from the badge's.</summary>
    public string Heading => Query.Tab switch
    {
        _ when Query.IsFiltered || Query.Status != ApprovalStatus.Pending => "Results",
        InboxTab.Mine => "Inbox",
        InboxTab.Asked => "Requested by you",
        _ => "All requests",
    };

    /// <summary>The address of a request. It keeps the filters of the queue, so that the same queue stands beside the request.</summary>
    public string AddressOf(Guid id) => $"/approvals/{id}{(Query with { Cursor = null }).Address()[1..]}";

    /// <summary>The request that follows another one in the queue, or else the first one; null when there is no other.</summary>
    /// <param name="id">Null for the first one.</param>
    public Approval? After(Guid? id) =>
        Found.Items.SkipWhile(approval => approval.Id != id).Skip(1).FirstOrDefault() ?? Found.Items.FirstOrDefault(approval => approval.Id != id);
}
