using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Receipts;

/// <summary>The policy under which an approval was decided: these members of the request, as the event <c>requested</c> contains them.</summary>
public sealed record PolicyView
{
    public required IReadOnlyList<Stage> Stages { get; init; }

    public required int RequireMinRejections { get; init; }

    public required bool AllowSelfApproval { get; init; }

    public required bool RequireComment { get; init; }

    public required long? TimeoutMs { get; init; }

    public required TimeoutAction TimeoutAction { get; init; }

    public required IReadOnlyList<EscalationLevel> Escalation { get; init; }

    public required Condition? AutoApprove { get; init; }

    /// <summary>Omitted if there are no rules, so that the hashes of other policies do not change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<AutoRejectRule>? AutoReject { get; init; }

    public required IReadOnlyList<InputDefinition> Inputs { get; init; }

    /// <summary>The policy of a request.</summary>
    public static PolicyView Of(ApprovalRequest request) => new()
    {
        Stages = request.Stages,
        RequireMinRejections = request.RequireMinRejections,
        AllowSelfApproval = request.AllowSelfApproval,
        RequireComment = request.RequireComment,
        TimeoutMs = request.TimeoutMs,
        TimeoutAction = request.TimeoutAction,
        Escalation = request.Escalation,
        AutoApprove = request.AutoApprove,
        AutoReject = request.AutoReject,
        Inputs = request.Inputs,
    };

    /// <summary><c>sha256:</c> and the lower-case hex SHA-256 of the policy in RFC 8785 form.</summary>
    public string Hash() => "sha256:" + CanonicalJson.Hash(JsonSerializer.SerializeToElement(this, DomainJson.Compact.PolicyView));
}
