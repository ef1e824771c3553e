using System.Text.Json.Serialization;
using Approvals.Common.Checkouts;
using Approvals.Domain.Holds;
using Approvals.Domain.Requests;
using Approvals.Domain.Revoking;

namespace Approvals.Domain;

/// <summary>Why a command had no effect, for the caller.</summary>
/// <param name="Detail">A sentence for people. Pages reword the codes whose details are written for API clients.</param>
/// <param name="Errors">Messages by field, if the refusal is about fields.</param>
public sealed record Refusal(RefusalCode Code, string Detail, IReadOnlyDictionary<string, string[]>? Errors = null)
{
    /// <summary>With <see cref="RefusalCode.InProgress"/>, the request of the run that holds the group.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Running { get; init; }

    /// <summary>With <see cref="RefusalCode.PolicyViolation"/>, the starter's login that belongs to no person.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UnknownLogin { get; init; }

    /// <summary>Also for an approval that the caller may not see, so that nobody learns that it exists.</summary>
    public static Refusal NotFound { get; } = new(RefusalCode.NotFound, "The approval does not exist, or you do not have permission to view it.");

    /// <summary>For a person without a voting right.</summary>
    public static Refusal NotAnApprover { get; } = new(RefusalCode.NotAnApprover, "You are not an approver for this request.");

    /// <summary>For an Idempotency-Key that belongs to another request.</summary>
    public static Refusal KeyReused { get; } = new(RefusalCode.IdempotencyKeyReused, "This Idempotency-Key was already used with a different request body. Use a new key for a new request.");

    /// <summary>
    /// The database rejected a create because the policies or allowances differ from what the create assumed. The sender retries, so callers never see this
    /// refusal. Nodes recognize it by its code and text, so neither may change.
    /// </summary>
    public static Refusal StaleCreate { get; } = new(RefusalCode.PolicyViolation, "The policies changed while the request was being processed. Try again.");

    /// <summary>For a request whose stages are all skipped, and that no rule decides.</summary>
    public static Refusal NoStageApplies { get; } = new(
        RefusalCode.PolicyViolation,
        "No approval stage applies to this request, and no rule decides it automatically.",
        new Dictionary<string, string[]>(StringComparer.Ordinal) { ["stages"] = ["The when condition of every stage is false. Check the context, or add a stage without a condition."] });

    /// <summary>For a request that has a start time, and therefore needs votes, but has no stage.</summary>
    private static Refusal NobodyApprovesStartTime { get; } = new(
        RefusalCode.PolicyViolation,
        "A request with a start time needs votes, but no approval stage applies to this request.",
        new Dictionary<string, string[]>(StringComparer.Ordinal) { ["notBefore"] = ["Remove it, and create the request at that time."] });

    /// <summary>For a request that neither a stage nor a rule can decide.</summary>
    internal static Refusal Undecidable(ApprovalRequest request) => request.NotBefore is null ? NoStageApplies : NobodyApprovesStartTime;

    public static Refusal Erased { get; } = new(RefusalCode.Erased, "The approval was erased.");

    public static Refusal AlreadyCollected { get; } = new(
        RefusalCode.AlreadyCollected, "An earlier run already collected this decision. Create a new request for this run.");

    /// <summary>For starting the action of a pending request.</summary>
    internal static Refusal NotDecided(Hold? hold) => hold switch
    {
        null => new(RefusalCode.NotDecided, "The request is still pending. Wait for the decision and try again."),
        { Ready: true } => new(RefusalCode.NotDecided, $"The request has its approvals, but is on hold. {hold.Describe()}"),
        _ => new(RefusalCode.NotDecided, $"The request is still pending. {hold.Describe()}"),
    };

    /// <summary>For starting the action of a rejected or cancelled request.</summary>
    internal static Refusal NotApproved(Decision decision) =>
        new(RefusalCode.NotApproved, $"The request was {decision.Outcome.ToString().ToLowerInvariant()}.");

    /// <summary>For a valid approval that a freeze covers.</summary>
    public static Refusal Frozen(Hold hold) => new(RefusalCode.Frozen, $"The approved action cannot start yet. {hold.Describe()}");

    /// <summary>For a request in whose concurrency group a newer one has started.</summary>
    internal static Refusal Superseded(Guid newer) => new(
        RefusalCode.Superseded, $"A newer request in the same concurrency group has started: {newer}. This one can no longer start.");

    /// <summary>For a request whose group is no longer the one in which its policy's requests start.</summary>
    internal static Refusal EnvironmentChanged { get; } = new(
        RefusalCode.Superseded,
        "The policy's environment changed after this request was created, so it can no longer start. Create a new request.");

    /// <summary>For a request that no person approved, and whose commit is behind that of another request.</summary>
    internal static Refusal OldBuild(Guid newer, string commit) => new(
        RefusalCode.Superseded,
        $"This build goes back from commit {CheckoutReport.Short(commit)} of request {newer}, and no person approved it. "
        + "To deploy an older commit on purpose, ask again with --rollback (\"rollback\": true).");

    internal static Refusal BuildBeforeRestore { get; } = new(
        RefusalCode.Superseded,
        "A restore may have lost the record of a newer deployment than this commit, and no person approved it. "
        + "Deploy a new commit, or ask again with --rollback (\"rollback\": true).");

    /// <summary>For a run that asks again after a newer run has asked.</summary>
    public static Refusal SupersededRun(Guid newer) => new(
        RefusalCode.Superseded,
        $"This run cannot ask again, because its concurrency group has a newer request: {newer}. To replace that one, start a new run.");

    /// <summary>Names only the ID of the other request, because the caller may not be allowed to read it.</summary>
    internal static Refusal InProgress(Guid waiting, Guid running)
    {
        var remedy = $"If that run has died, release it with: approvals release {waiting} --running {running} --reason \"The run died\"";
        var obstacle = $"Waiting for the result of request {running}, which runs in the same concurrency group.";
        return new(RefusalCode.InProgress, $"{obstacle} {remedy}")
        {
            Running = running,
        };
    }

    /// <summary>For a request that cannot be read.</summary>
    public static Refusal Invalid(IReadOnlyDictionary<string, string[]> errors) => new(RefusalCode.InvalidRequest, "One or more fields are missing or invalid. See errors for details.", errors);

    /// <summary>For an approval that has expired or was revoked. Both have one code, so that clients that know only expiration also stop.</summary>
    public static Refusal Expired(Approval.Decided approval)
    {
        if (approval.Revocation is { } revocation)
            return Revoked(revocation).WithRevocationAsExpiry();
        var rest = approval.IsExpiredByRestore
            ? ", when the database was restored. Its action may have run. Check that before you create a new request."
            : ". Create a new request.";
        return new(RefusalCode.Expired, $"The approval expired at {approval.ValidUntil:yyyy-MM-ddTHH:mm:ss.fffZ}{rest}");
    }

    /// <summary>For a start of a revoked approval, or a create whose Idempotency-Key matches one.</summary>
    public static Refusal Revoked(Revocation revocation) => new(
        RefusalCode.Revoked, $"The approval was revoked by {revocation.By} at {revocation.At:yyyy-MM-ddTHH:mm:ss.fffZ}.{(revocation.Reason is { } reason ? $" Reason: {reason}" : "")}");

    /// <summary>For the calls that are older than <c>start</c>. Their clients may know only expiration.</summary>
    public Refusal WithRevocationAsExpiry() => Code == RefusalCode.Revoked ? this with { Code = RefusalCode.Expired } : this;

    /// <summary>For a caller who expects another version.</summary>
    public static Refusal OtherVersion(Approval approval) => new(RefusalCode.VersionMismatch, $"The approval has changed and is now at version {approval.Version}. Fetch it again and retry.");

    /// <summary>For what is possible only before the decision.</summary>
    public static Refusal AlreadyDecided(Approval.Decided approval) => new(
        RefusalCode.AlreadyDecided, $"The approval was {approval.Decision.Outcome.ToString().ToLowerInvariant()} at {approval.Decision.At:yyyy-MM-ddTHH:mm:ss.fffZ}.");

    /// <summary>For a caller who has seen another revision, and so another question.</summary>
    public static Refusal OtherRevision(Approval approval)
    {
        var stage = approval.OpenStage.Name is { } name ? $"“{name}”" : $"{approval.Stage + 1}";
        return new(RefusalCode.VersionMismatch, approval.Request.Stages.Count > 1
            ? $"The request has moved to stage {stage} ({approval.Stage + 1} of {approval.Request.Stages.Count}). No changes were made. Review the request and try again."
            : $"The open stage has changed, and the current revision is {approval.Revision}. Review the request and try again.");
    }
}
