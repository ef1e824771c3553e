namespace Approvals.Client;

/// <summary>The values of <see cref="ApprovalsException.Code"/>. They are stable; the messages are not.</summary>
public static class ErrorCodes
{
    /// <summary>400: a field is wrong; <see cref="Contracts.Problem.Errors"/> says which.</summary>
    public const string InvalidRequest = "invalid-request";

    /// <summary>401: the token is absent, expired or revoked.</summary>
    public const string Unauthenticated = "unauthenticated";

    /// <summary>The call was not sent, because the token file or the GitHub Actions token endpoint supplied no token.</summary>
    public const string TokenUnavailable = "token-unavailable";

    /// <summary>The response shows that the server is older than 0.8.0. The call may have had its effect. Do not retry it.</summary>
    public const string ServerTooOld = "server-too-old";

    /// <summary>The commit that the request names is no longer checked out, so the client did not run the action.</summary>
    public const string CheckoutMoved = "checkout-moved";

    /// <summary>The request would wait for an action that runs in a parent process, so the client stopped.</summary>
    public const string WaitsForParent = "waits-for-parent";

    /// <summary>403: the roles of the caller do not allow this.</summary>
    public const string Forbidden = "forbidden";

    /// <summary>403: the caller is not among the approvers.</summary>
    public const string NotAnApprover = "not-an-approver";

    /// <summary>403: requesters do not decide on their own request.</summary>
    public const string SelfApproval = "self-approval";

    /// <summary>403: the call needs a more recent sign-in.</summary>
    public const string SignInRequired = "sign-in-required";

    /// <summary>403: a policy of the operator does not allow this; <see cref="Contracts.Problem.Errors"/> names the fields, and the policies to ask under.</summary>
    public const string PolicyViolation = "policy-violation";

    /// <summary>403: the change needs approval. Repeat the call when <see cref="Contracts.Problem.Approval"/> is approved.</summary>
    public const string ApprovalRequired = "approval-required";

    /// <summary>404: there is no such approval, or the caller may not read it.</summary>
    public const string NotFound = "not-found";

    /// <summary>409: the approval is decided; <see cref="Contracts.Problem.Approval"/> is the decided approval.</summary>
    public const string AlreadyDecided = "already-decided";

    /// <summary>409: another run has used the approval.</summary>
    public const string AlreadyCollected = "already-collected";

    /// <summary>409: an earlier vote fixed other input values; see <see cref="Contracts.Approval.FixedInputs"/>.</summary>
    public const string InputsConflict = "inputs-conflict";

    /// <summary>409, or 408 from a start: the approval cannot be used until a freeze ends.</summary>
    public const string Frozen = "frozen";

    /// <summary>409, or 408 from a start: the approval is pending.</summary>
    public const string NotDecided = "not-decided";

    /// <summary>408 from a start: another run holds the concurrency group; see <see cref="Contracts.Problem.Running"/>.</summary>
    public const string InProgress = "in-progress";

    /// <summary>409: a newer request in the concurrency group has started, or the request is an old build.</summary>
    public const string Superseded = "superseded";

    /// <summary>409: the approval gets no receipt, because it does not agree with its journal: somebody has changed the service's database.</summary>
    public const string NotVerified = "not-verified";

    /// <summary>409: the caller has voted already.</summary>
    public const string AlreadyVoted = "already-voted";

    /// <summary>409: the vote requests changes, but would not end the request.</summary>
    public const string NotFinal = "not-final";

    /// <summary>409: the approval takes no more comments, retractions, delegations or reminders.</summary>
    public const string TooMany = "too-many";

    /// <summary>409: the stage of the vote is not open.</summary>
    public const string StageNotOpen = "stage-not-open";

    /// <summary>409: that person cannot be the delegate.</summary>
    public const string DelegationRefused = "delegation-refused";

    /// <summary>409: an equal request is still being carried out.</summary>
    public const string InFlight = "in-flight";

    /// <summary>409: the request was rejected or cancelled.</summary>
    public const string NotApproved = "not-approved";

    /// <summary>409: the approval was exchanged for a token for this audience, and that token has ended.</summary>
    public const string AlreadyRedeemed = "already-redeemed";

    /// <summary>409: a different result was already reported for the approval.</summary>
    public const string AlreadyReported = "already-reported";

    /// <summary>409: the approval is about another context.</summary>
    public const string ContextMismatch = "context-mismatch";

    /// <summary>410, and 409 for a create request: the request was approved, but the approval counts no more.</summary>
    public const string Expired = "expired";

    /// <summary>409 for a create request whose key matches a revoked approval, and 410 from a start or a check.</summary>
    public const string Revoked = "revoked";

    /// <summary>410: the approval was erased.</summary>
    public const string Erased = "erased";

    /// <summary>412: the approval has changed since it was read.</summary>
    public const string VersionMismatch = "version-mismatch";

    /// <summary>413: the body is too large.</summary>
    public const string TooLarge = "too-large";

    /// <summary>422: the idempotency key was used with another body.</summary>
    public const string IdempotencyKeyReused = "idempotency-key-reused";

    /// <summary>422: the request asks for a comment with each vote.</summary>
    public const string CommentRequired = "comment-required";

    /// <summary>422: the inputs do not fit their definitions.</summary>
    public const string InvalidInputs = "invalid-inputs";

    /// <summary>429: too many requests; <see cref="ApprovalsException.RetryAfter"/> says when to try again.</summary>
    public const string RateLimited = "rate-limited";

    /// <summary>500: the service failed; the outcome is unknown.</summary>
    public const string Internal = "internal-error";

    /// <summary>503, or no answer at all; the outcome is unknown.</summary>
    public const string Unavailable = "unavailable";
}
