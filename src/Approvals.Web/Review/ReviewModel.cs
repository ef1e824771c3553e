using Approvals.Application.Deliveries;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Silence;
using Approvals.Facts.Notices;
using Approvals.Facts.Sources;
using Approvals.Facts.Summary;
using Approvals.Web.Allowances;
using Approvals.Web.ArtifactReview;
using Approvals.Web.Components;
using Approvals.Web.Rendering;

namespace Approvals.Web.Review;

/// <summary>The content of the page of one approval for one person.</summary>
public sealed record ReviewModel
{
    public required Approval Approval { get; init; }

    public required ApprovalView View { get; init; }

    public required RequestSummary Summary { get; init; }

    public required Caller Caller { get; init; }

    public required AvailableActions Actions { get; init; }

    /// <summary>Tells the creator of the requester's API key that the request may be their own; otherwise null.</summary>
    public string? KeyNote { get; init; }

    public required DateTimeOffset Now { get; init; }

    public required Part<CheckedJournal> Journal { get; init; }

    /// <summary>The result of <see cref="IEarlierApprovals.ApprovedBeforeAsync"/> for the person.</summary>
    public required Part<Approval?> Before { get; init; }

    /// <summary>What has happened around the request.</summary>
    public Part<IReadOnlyList<RequestNotice>> Notices { get; init; } = new([], IsThere: true);

    /// <summary>What the request ships; null if it has no source.</summary>
    public ShippedChanges? Changes { get; init; }

    /// <summary>What the deadline would do if nothing changed. Null if the timeout action differs, or the read failed.</summary>
    public SilenceOutcome? Forecast { get; init; }

    /// <summary>The approvers who are out of office, with the time of their return.</summary>
    public IReadOnlyList<(Principal Name, DateTimeOffset Until)> Absences { get; init; } = [];

    /// <summary>Every delivery about the approval, oldest first.</summary>
    public required Part<IReadOnlyList<DeliveryRecord>> Deliveries { get; init; }

    /// <summary>Whether the approval is known to allow no more requests, also where that is not recorded yet.</summary>
    public bool IsAllowanceOver { get; init; }

    /// <summary>The approval whose allowance covered this revoked request, if the allowance is active and the caller can end it.</summary>
    public Guid? AllowanceToEnd { get; init; }

    /// <summary>True if the caller can open the request that this approval waits for, or that has superseded it.</summary>
    public bool CanOpenOtherRun { get; init; }

    /// <summary>Set for a request of two-person administration.</summary>
    public ProposalModel? Proposal { get; init; }

    /// <summary>True if the page shows its artifacts at full width.</summary>
    public bool IsReviewView { get; init; }

    /// <summary>Selects the content of the review view; null for an update of an open view, which already has its content.</summary>
    public ReviewQuery? ReviewQuery { get; init; }

    /// <summary>The result of the form that was just sent; null when there was none.</summary>
    public Outcome? Last { get; init; }

    /// <summary>The action that the person has to confirm or to complete; null when they have not chosen one.</summary>
    public ActionText? Asked { get; init; }

    /// <summary>What the person typed into a form that had no effect yet, by field.</summary>
    public IReadOnlyDictionary<string, string> Typed { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>
    /// The caller's delegate when the service has never seen a credential of that person, so that the name may be misspelt; null otherwise.
    /// </summary>
    public Principal? UnseenDelegate { get; init; }

    /// <summary>All people, groups and services that the page names.</summary>
    public IEnumerable<Principal> People => ShownNames.In(Approval)
        .Concat(Proposal?.Target is { } target ? ShownNames.In(target) : [])
        .Concat((Deliveries.Value ?? []).Select(delivery => Principal.TryParse(delivery.Recipient, out var recipient) ? recipient : null).OfType<Principal>());

    public string Address => $"/approvals/{Approval.Id}";

    /// <summary>Why too few people can vote. Set only for the requester, the initiator and operators.</summary>
    public VoterShortage? Shortage { get; init; }

    /// <summary>Approvers whose vote is missing, who can no longer cast it, and whom the caller may replace.</summary>
    public IReadOnlyList<Principal> Replaceable { get; init; } = [];

    /// <summary>
    /// The form to delegate is also offered when <see cref="AvailableActions"/> refuses its placeholder for the delegate, because the person has not named a
    /// delegate yet.
    /// </summary>
    public bool CanDelegate => Actions.Delegate.IsOpen || Actions is { Delegate.Refusal.Code: RefusalCode.DelegationRefused, CanVote: true };

    /// <summary>True if the caller created the request or started its run.</summary>
    public bool IsOwn => Approval.IsRequester(Caller) || Approval.IsInitiator(Caller);

    /// <summary>True if Cancel is a button instead of a menu item. The buttons for voting take precedence.</summary>
    public bool HasCancelButton => IsOwn && Actions.Cancel.IsOpen && !Actions.CanVote;

    /// <summary>True if the approved action is over and cannot run again, so that a revocation prevents nothing.</summary>
    public bool HasFinished => Approval is Approval.Decided decided
        && (Summary.Result is not null || decided.AppliedAt() is not null)
        && !AttemptRules.IsAttemptPossible(decided, Now);

    /// <summary>True if the hold is a consequence of the caller's vote, so that it belongs above the buttons.</summary>
    public bool HasHoldInBar => Summary is { NeedsVotes: true, Hold: not null } && Actions.CanVote;

    public bool CanRequestAgain { get; init; }

    /// <summary>Null for an action that has no question before it.</summary>
    public AvailableAction? ActionOf(ActionText action) => action.Key switch
    {
        "approve" => Actions.Approve,
        "allow" => AllowanceText.Offer(Approval.Request) is null ? AvailableAction.Unavailable(null) : Actions.Approve,
        "reject" => Actions.Reject,
        "cancel" => Actions.Cancel,
        "revoke-approval" => Actions.RevokeApproval,
        "exempt" => Actions.Exempt,
        "release" => Actions.ReleaseRun,
        "override" => Actions.Override,
        "delegate" => CanDelegate ? AvailableAction.Available(Approval) : Actions.Delegate,
        "replace" => Replaceable.Count > 0 ? AvailableAction.Available(Approval) : null,
        _ => null,
    };

    public string? TypedInto(string field) => Typed.GetValueOrDefault(field);

    public string? ErrorOf(string field) => Last?.Errors.TryGetValue(field, out var messages) == true ? string.Join(' ', messages) : null;

    /// <summary>The result of a form.</summary>
    /// <param name="IsFault">True when the form had no effect.</param>
    public sealed record Outcome(string Text, bool IsFault)
    {
        /// <summary>The text that the person typed into a form that had no effect; null when there is none.</summary>
        public string? NotSent { get; init; }

        public IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>(StringComparer.Ordinal);

        /// <summary>The <see cref="ActionText.Key"/> of a successful action; null for a fault.</summary>
        public string? Action { get; init; }

        /// <summary>True for the result of a vote, which the title of the request completes.</summary>
        public bool IsVote { get; init; }

        /// <inheritdoc cref="ActionText.IsNegative"/>
        public bool IsNegative { get; init; }

        /// <summary>True if the decision on the page already says what happened.</summary>
        public bool IsStatedOnPage { get; init; }

        /// <summary>True if the user must confirm a delegate whose name may be misspelled.</summary>
        public bool AsksAboutName { get; init; }
    }
}
