using System.ComponentModel.DataAnnotations;
using Approvals.Domain.Creation;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;

namespace Approvals.Api.Allowances;

/// <summary>What a vote allows for later requests like this one, at most what the policy offers.</summary>
/// <param name="Uses">How many requests.</param>
/// <param name="ForMs">For how long after the decision.</param>
public sealed record AllowanceBody([property: Required] int? Uses, [property: Required] long? ForMs)
{
    public void Check(ValidationErrors errors) => AllowanceSpecReader.Figures(errors, Uses, ForMs);

    public AllowanceGrant ToGrant() => new(Uses!.Value, ForMs!.Value);
}
