using System.Text.Json.Serialization;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Redeeming;

namespace Approvals.Api.Redeeming;

/// <summary>The claims of a token. They follow from the approval and its redemption alone, so that a repeat gets the same token.</summary>
internal sealed record TokenClaims
{
    public required string Iss { get; init; }

    /// <summary>The policy under which the approval was asked for.</summary>
    public required string Sub { get; init; }

    public required string Aud { get; init; }

    public required long Iat { get; init; }

    public required long Nbf { get; init; }

    public required long Exp { get; init; }

    public required string Jti { get; init; }

    public required Cause Cause { get; init; }

    public required string ApprovalId { get; init; }

    public required int PolicyVersion { get; init; }

    /// <summary>What the requester said, as are <see cref="Job"/> and <see cref="Initiator"/>.</summary>
    public required string? Workflow { get; init; }

    public required string? Job { get; init; }

    public required string Requester { get; init; }

    public required string? Initiator { get; init; }

    /// <summary>Always present, so that a rule of the target system can compare it with null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required WorkloadView? Workload { get; init; }

    public required IReadOnlyList<string> ApprovedBy { get; init; }

    public required string ContextHash { get; init; }

    /// <summary>The fixed input values that were approved.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Inputs { get; init; }

    public static TokenClaims Of(Approval.Decided approval, Redemption redemption, string issuer)
    {
        var (request, policy, begin) = (approval.Request, approval.Request.Policy!, redemption.IssuedAt.ToUnixTimeSeconds());
        return new TokenClaims
        {
            Iss = issuer,
            Sub = "policy:" + policy.Name,
            Aud = redemption.Audience,
            Iat = begin,
            Nbf = begin,
            Exp = redemption.ExpiresAt.ToUnixTimeSeconds(),
            Jti = redemption.TokenId.ToString(),
            Cause = approval.Decision.Cause,
            ApprovalId = approval.Id.ToString(),
            PolicyVersion = policy.Version,
            Workflow = request.WorkflowId,
            Job = request.JobId,
            Requester = request.Requester.Text,
            Initiator = request.StartedBy?.Text,
            Workload = WorkloadView.Of(request.Workload),
            ApprovedBy = [.. approval.Decision.By.Select(person => person.Text)],
            ContextHash = request.ContextHash,
            Inputs = AgreedInputs.Attested(approval),
        };
    }
}
