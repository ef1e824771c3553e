using System.Globalization;

namespace Approvals.Application.PersonalData;

/// <summary>What an erasure of a person would remove from decided approvals, in numbers.</summary>
public sealed record PersonSummary
{
    /// <summary>Those whose content is erased, whoever wrote it.</summary>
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

    /// <summary>Approvals that keep their content, and show a pseudonym instead of the name.</summary>
    public int Pseudonymized { get; init; }

    /// <summary>Approvals that are erased when their legal hold ends.</summary>
    public int Held { get; init; }

    /// <summary>False if there was no time to examine every approval, so that there may be more of everything.</summary>
    public bool IsComplete { get; init; }

    /// <summary>The effect in one sentence, for an administration request.</summary>
    internal string Describe()
    {
        var count = Approvals + Held;
        var requests = string.Create(CultureInfo.InvariantCulture, $"{count:N0} {(count == 1 ? "request" : "requests")}");
        var later = Held > 0 ? " Requests under a legal hold are erased when it ends." : "";
        var open = Pending > 0 ? $" Pending requests that can add to this once they are decided: {Pending}." : "";
        return $"**This permanently erases the content of {(IsComplete ? "" : "at least ")}{requests}.**{later}{open}";
    }

    internal PersonSummary With(PersonMatch match, ErasureStep step, int deliveries)
    {
        var (approval, names) = (match.Approval, match.Names);
        return step switch
        {
            ErasureStep.Wait => this with { Pending = Pending + 1 },
            ErasureStep.Hold => this with { Held = Held + 1 },
            ErasureStep.Pseudonymize => this with { Pseudonymized = Pseudonymized + 1, Deliveries = Deliveries + deliveries },
            ErasureStep.Erase => this with
            {
                Approvals = Approvals + 1,
                Requests = Requests + (names.Contains(approval.Request.Requester) ? 1 : 0),
                Votes = Votes + approval.Votes.Count(vote => names.Contains(vote.By) || names.Contains(vote.OnBehalfOf)),
                Delegations = Delegations + approval.Delegations.Count(made => names.Contains(made.From) || names.Contains(made.To)),
                Comments = Comments + approval.Comments.Count,
                Deliveries = Deliveries + deliveries,
            },
            _ => this with { Deliveries = Deliveries + deliveries },
        };
    }
}
