using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>What an erasure of a person would remove from decided approvals, in numbers.</summary>
public sealed record PersonSummary
{
    /// <summary>Those that name the person. All texts in them are removed, whoever wrote them.</summary>
    public int Approvals { get; init; }

    /// <summary>How many of them the person asked for.</summary>
    public int Requests { get; init; }

    /// <summary>By the person or on behalf of the person. They go on counting, without the name.</summary>
    public int Votes { get; init; }

    /// <summary>From the person and to the person. They stay, without the name.</summary>
    public int Delegations { get; init; }

    /// <summary>By anybody.</summary>
    public int Comments { get; init; }

    /// <summary>Messages that the person got, or read as a member of a group, also about approvals that do not name the person.</summary>
    public int Deliveries { get; init; }

    /// <summary>Approvals that would be left, because they have to be decided first.</summary>
    public int Pending { get; init; }

    /// <summary>False if there was no time to examine every approval, so that there may be more of everything.</summary>
    public bool IsComplete { get; init; }

    internal PersonSummary With(Approval approval, Principal person, bool isNamed, int deliveries) => this with
    {
        Approvals = Approvals + (isNamed ? 1 : 0),
        Requests = Requests + (approval.Request.Requester == person ? 1 : 0),
        Votes = Votes + approval.Votes.Count(vote => vote.By == person || vote.OnBehalfOf == person),
        Delegations = Delegations + approval.Delegations.Count(delegation => delegation.From == person || delegation.To == person),
        Comments = Comments + (isNamed ? approval.Comments.Count : 0),
        Deliveries = Deliveries + deliveries,
    };
}
