using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Api.Allowances;

/// <summary>An allowance that is in force.</summary>
public sealed record AllowanceItem
{
    /// <summary>The approval that granted it. It has the values that other requests must have too.</summary>
    public required Guid ApprovalId { get; init; }

    /// <summary>Who granted it.</summary>
    public required IReadOnlyList<Principal> By { get; init; }

    public required Principal Requester { get; init; }

    public required string? WorkflowId { get; init; }

    /// <summary>JSON Pointers to these values in the context.</summary>
    public required IReadOnlyList<string> SameAs { get; init; }

    public required int Uses { get; init; }

    /// <summary>How many requests it has covered.</summary>
    public required int Used { get; init; }

    public required DateTimeOffset Until { get; init; }

    public static AllowanceItem Of(Approval.Decided approval)
    {
        var (request, allowance) = (approval.Request, approval.Allowance!);
        return new AllowanceItem
        {
            ApprovalId = approval.Id,
            By = approval.Decision.By,
            Requester = request.Requester,
            WorkflowId = request.WorkflowId,
            SameAs = request.Allowance!.SameAs,
            Uses = allowance.Uses,
            Used = allowance.Used.Count,
            Until = allowance.Until,
        };
    }
}
