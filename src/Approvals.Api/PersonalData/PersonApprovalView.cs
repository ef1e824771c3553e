using Approvals.Api.Audit;
using Approvals.Application.Deliveries;
using Approvals.Application.PersonalData;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Api.PersonalData;

/// <summary>What a person has to do with an approval.</summary>
public sealed record PersonApprovalView
{
    public required Guid Id { get; init; }

    public required string Title { get; init; }

    public required ApprovalStatus Status { get; init; }

    public required EffectiveStatus EffectiveStatus { get; init; }

    public required Principal Requester { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The standing votes by the person or on behalf of the person.</summary>
    public required IReadOnlyList<VoteView> Votes { get; init; }

    /// <summary>Those from the person and to the person.</summary>
    public required IReadOnlyList<DelegationView> Delegations { get; init; }

    public required IReadOnlyList<CommentView> Comments { get; init; }

    /// <summary>What the person did, as it stands in the journal: the whole request, retracted votes and client addresses too.</summary>
    public required IReadOnlyList<AuditEntry> Events { get; init; }

    /// <summary>What the person was told; in-app notifications have the channel <c>in-app</c>.</summary>
    public required IReadOnlyList<DeliveryRecord> Deliveries { get; init; }

    public static PersonApprovalView Of(PersonApproval found, Principal person, DatabaseClock clock)
    {
        var approval = found.Approval;
        return new PersonApprovalView
        {
            Id = approval.Id,
            Title = approval.Request.Title,
            Status = ApprovalView.StatusOf(approval),
            EffectiveStatus = clock.ListedStatusOf(approval),
            Requester = approval.Request.Requester,
            CreatedAt = approval.CreatedAt,
            Votes = [.. approval.Votes.Where(vote => vote.By == person || vote.OnBehalfOf == person).Select(VoteView.Of)],
            Delegations = [.. approval.Delegations.Where(delegation => delegation.From == person || delegation.To == person).Select(DelegationView.Of)],
            Comments = [.. approval.Comments.Where(comment => comment.By == person).Select(CommentView.Of)],
            Events = [.. found.Events.Select(row => AuditEntry.Of(row, withAddress: true))],
            Deliveries = found.Deliveries,
        };
    }
}
