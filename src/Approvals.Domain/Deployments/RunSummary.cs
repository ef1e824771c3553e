using Approvals.Common.Text;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Domain.Deployments;

/// <summary>What the overview says about a run. Its readers need no access to the request, so credentials are masked.</summary>
public sealed record RunSummary
{
    public required Guid ApprovalId { get; init; }

    /// <summary>Null if the request named no commit.</summary>
    public required string? Commit { get; init; }

    /// <summary>The subject of that commit; null after an erasure.</summary>
    public required string? Subject { get; init; }

    public required string? Ref { get; init; }

    /// <summary>How many files differed from the commit; null if the request does not say, as after an erasure.</summary>
    public required int? UncommittedCount { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    public required CommitOutcome Outcome { get; init; }

    public required bool Rollback { get; init; }

    public required IReadOnlyList<Principal> ApprovedBy { get; init; }

    /// <summary>Null if a restore has lost the request.</summary>
    public required Cause? Cause { get; init; }

    public required string? Link { get; init; }

    /// <summary>The time of an incomplete restore after the run, which may have lost later runs; null if there was none.</summary>
    public required DateTimeOffset? RestoredAt { get; init; }

    public static RunSummary Of(GroupRun run)
    {
        var approval = run.Approval;
        var request = approval?.Request;
        return new RunSummary
        {
            ApprovalId = run.Place.Id,
            Commit = run.Commit,
            Subject = SubjectOf(request),
            Ref = Masked(request?.Source?.Ref),
            UncommittedCount = run.UncommittedCount,
            StartedAt = approval?.StartedAt ?? run.At,
            Outcome = CommitRuns.OutcomeOf(run),
            Rollback = request?.IsRollback == true,
            ApprovedBy = approval?.Decision.By ?? [],
            Cause = approval?.Decision.Cause,
            Link = Masked(request?.Link),
            RestoredAt = approval?.RestoredAt,
        };
    }

    internal static string? SubjectOf(ApprovalRequest? request) => Masked(request?.Source?.Head.Subject);

    private static string? Masked(string? text) => text is null ? null : Credentials.Mask(text);
}
