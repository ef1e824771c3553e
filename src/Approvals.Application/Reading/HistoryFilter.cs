using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Search;

namespace Approvals.Application.Reading;

/// <summary>Selects and orders decided approvals. Null in a field selects all.</summary>
public sealed record HistoryFilter
{
    /// <summary>True for a page of an export or a replay, which must not delay the lists that users are waiting for.</summary>
    public bool IsBulk { get; init; }

    public ApprovalStatus? Status { get; init; }

    /// <summary>The status that holds when the list is read.</summary>
    public EffectiveStatus? EffectiveStatus { get; init; }

    /// <summary>Time of decision, inclusive.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>Time of decision, exclusive.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>Time of creation, inclusive.</summary>
    public DateTimeOffset? CreatedFrom { get; init; }

    /// <summary>Time of creation, exclusive.</summary>
    public DateTimeOffset? CreatedTo { get; init; }

    public Cause? Cause { get; init; }

    /// <summary>True selects only the rejections that request changes.</summary>
    public bool RequestsChanges { get; init; }

    /// <summary>True selects the requests that a policy or an allowance approved automatically, and false selects all others.</summary>
    public bool? IsAutomatic { get; init; }

    public Principal? Requester { get; init; }

    /// <summary>A person who voted.</summary>
    public Principal? Approver { get; init; }

    public string? WorkflowId { get; init; }

    /// <summary>The user who started the run.</summary>
    public Principal? Initiator { get; init; }

    /// <summary>Only the requests that the reader created or initiated.</summary>
    public bool IsOwn { get; init; }

    /// <summary>The name of a named policy, in any version.</summary>
    public string? Policy { get; init; }

    /// <summary>The service that a deployment names.</summary>
    public string? Service { get; init; }

    /// <summary>The environment of the request's policy, even if the request is no deployment.</summary>
    public string? Environment { get; init; }

    public ResultFilter? Result { get; init; }

    /// <summary>A tag as people see it, <c>key:value</c>. Both the key and the value may contain colons.</summary>
    public string? Tag { get; init; }

    public Priority? Priority { get; init; }

    /// <summary>Folded words. Each is the ID, or starts one of the <see cref="SearchWords"/> or a word of the requester's name.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];

    /// <summary>The most approvals to return.</summary>
    public required int Limit { get; init; }

    /// <summary>The end of the page before; null for the first page.</summary>
    public PageKey? After { get; init; }

    public HistorySort Sort { get; init; } = HistorySort.Newest;

    /// <summary>Only approvals with these ids, whatever their size is; null for all.</summary>
    public IReadOnlyList<Guid>? Only { get; init; }
}
