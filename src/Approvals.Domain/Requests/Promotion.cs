using System.Text.Json.Serialization;
using Approvals.Common.Checkouts;

namespace Approvals.Domain.Requests;

/// <summary>What a policy's <c>promoteFrom</c> found when the request was created.</summary>
/// <param name="From">The environment in which the commit must have succeeded.</param>
/// <param name="Outcome">It is also a success if the commit has succeeded in the request's own group, as for a rollback.</param>
/// <param name="Instance">The instance of that environment in which the commit has not succeeded; otherwise null.</param>
public sealed record Promotion(string From, CommitOutcome Outcome, string? Instance = null)
{
    /// <summary>True if the commit has run in that environment, but always with local edits.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RanOnlyWithEdits { get; init; }

    /// <summary>True if the commit succeeded in that environment, and counts as failed because a rollback has removed it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasRolledBack { get; init; }

    /// <returns>Why the request is rejected; null if its policy promotes from nowhere, or if its commit has succeeded.</returns>
    internal static string? ObjectionTo(ApprovalRequest request)
    {
        if (request.Promotion is not { Outcome: not CommitOutcome.Succeeded } promotion)
            return null;
        var rule = $"Policy {request.Policy?.Name} accepts only commits that have succeeded in {promotion.From}.";
        if (request.Deployment is not { } deployment)
            return $"This request names no service. {rule} Add --service.";
        if (deployment.Commit is null)
            return $"This request names no commit. {rule} Ask from a Git checkout.";
        if (request.HasLocalEdits)
            return $"The checkout has uncommitted files. {rule} Commit them, or set them aside with git stash --include-untracked.";

        var place = promotion.Instance is null ? promotion.From : $"{promotion.From} ({promotion.Instance})";
        var finding = promotion.Outcome switch
        {
            CommitOutcome.Failed when promotion.WasRolledBack => $"was rolled back in {place}",
            CommitOutcome.Failed => $"failed in {place}",
            CommitOutcome.Running => $"is still running in {place}",
            CommitOutcome.NoResult => $"started in {place}, but that run reported no result",
            _ when promotion.RanOnlyWithEdits => $"has run in {place} only with uncommitted files",
            _ => $"has never run in {place}",
        };
        return $"Commit {CheckoutReport.Short(deployment.Commit)} of {deployment.Service} {finding}. {rule}";
    }
}
