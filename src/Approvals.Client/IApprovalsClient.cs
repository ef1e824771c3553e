using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;

namespace Approvals.Client;

/// <summary>
/// The calls of <see cref="ApprovalsClient"/>. Depend on this interface to replace the client in a unit test. A call throws
/// <see cref="ApprovalsException"/> if the server refuses it or cannot be reached.
/// </summary>
public interface IApprovalsClient
{
    /// <summary>
    /// Requests approval, waits for the decision, runs the action once, and reports its result. Newer runs with the same
    /// <see cref="CreateApproval.Service"/> or <see cref="CreateApproval.Concurrency"/> wait until the action has stopped. An exception
    /// from the action is reported as a failure and thrown again. A failure to report never changes the outcome of the call.
    /// </summary>
    /// <param name="request">What to decide, and who decides.</param>
    /// <param name="action">Receives the approval and the cancellation token. It runs without a synchronization context.</param>
    /// <param name="resumeKey">Lets a restarted program resume its request. See <see cref="AskAsync"/>.</param>
    /// <param name="cancellationToken">
    /// Ends the wait, and withdraws a pending request unless it has a <paramref name="resumeKey"/>. If the action is running, the call
    /// waits until the action has stopped, and then reports its result.
    /// </param>
    /// <exception cref="ApprovalsException">The action must not run. See <see cref="AskAsync"/>.</exception>
    Task RunAsync(
        CreateApproval request,
        Func<Approval, CancellationToken, Task> action,
        string? resumeKey = null,
        CancellationToken cancellationToken = default) => RunAsync(request, ApprovedAction.WithValue(action), resumeKey, cancellationToken);

    /// <inheritdoc cref="RunAsync(CreateApproval, Func{Approval, CancellationToken, Task}, string, CancellationToken)"/>
    /// <typeparam name="T">The type of the action's value.</typeparam>
    /// <returns>The value that the action returned.</returns>
    /// <remarks>
    /// An implementation that does not define this method gets one that calls <see cref="AskAsync"/>, the action and
    /// <see cref="ReportResultAsync"/>. In a concurrency group, it calls <see cref="StartReportingResultAsync"/> before the action.
    /// </remarks>
    async Task<T> RunAsync<T>(
        CreateApproval request,
        Func<Approval, CancellationToken, Task<T>> action,
        string? resumeKey = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(action);
        var started = await AskAsync(request, resumeKey, cancellationToken).ConfigureAwait(false);
        if (started.HasGroup)
            started = await StartReportingResultAsync(started.Id, runKey: null, cancellationToken).ConfigureAwait(false);
        T value = default!;
        var result = new ResultReport(ResultOutcome.Succeeded);
        try
        {
            cancellationToken.ThrowIfCancellationRequested();
            result = await ApprovedAction.RunAsync(started, ActAsync, cancellationToken).ConfigureAwait(false);
            return value;
        }
        catch (Exception failure)
        {
            result = ApprovedAction.ResultOf(failure, cancellationToken);
            throw;
        }
        finally
        {
            var delivery = new ResultDelivery(Console.Error.WriteLine, TimeProvider.System) { HoldsGroup = started.HasGroup };
            await delivery.SendAsync(started.Id, limit => ReportResultAsync(started.Id, result, limit), cancellationToken)
                .ConfigureAwait(false);
        }

        async Task<object?> ActAsync(Approval approval, CancellationToken stop) =>
            value = await action(approval, stop).ConfigureAwait(false);
    }

    /// <summary>
    /// Requests approval, waits for the decision, and starts the action with <see cref="StartAsync"/>, so that no other call can use the
    /// approval. Run the action immediately after this call returns. An unavailable server has up to a minute to accept the request.
    /// </summary>
    /// <param name="request">What to decide, and who decides.</param>
    /// <param name="resumeKey">
    /// 1 to 255 visible ASCII characters that a restarted program can reproduce, such as its build number. A call with the same key
    /// resumes a pending or unused approval, repeats a rejection, and asks again after a used approval. If it is null, every call asks.
    /// </param>
    /// <param name="cancellationToken">Ends the wait; the request stays pending.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">
    /// The action must not run. See <see cref="CreateAsync"/> and <see cref="StartAsync"/> for the codes.
    /// </exception>
    Task<Approval> AskAsync(CreateApproval request, string? resumeKey = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Waits until the approved action may start, and records the start, so that no other run can use the approval. Run the action
    /// immediately after this call returns. It waits for the decision, a freeze, another run and the server, without a time limit.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="runKey">
    /// 1 to 255 visible ASCII characters that identify one run. A call with the same key is checked again, and can succeed again. Never
    /// use the key of the create call or a job ID, which a second run would have too. If it is null, the key is random, except in the
    /// first start after this client's <see cref="AskAsync"/> returned the approval.
    /// </param>
    /// <param name="cancellationToken">Ends the wait; the request stays as it is.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">
    /// The action must not run: 403 unless the caller is the requester, 409 <c>not-approved</c> (rejected or cancelled),
    /// <c>already-collected</c> or <c>superseded</c>, or 410 <c>expired</c>, <c>revoked</c> or <c>erased</c>.
    /// </exception>
    Task<Approval> StartAsync(Guid id, string? runKey = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Like <see cref="StartAsync"/>, but newer runs of the request's concurrency group then wait until you call
    /// <see cref="ReportResultAsync"/>. Report a result even if the action fails.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="runKey">See <see cref="StartAsync"/>.</param>
    /// <param name="cancellationToken">Ends the wait; the request stays as it is.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">The action must not run. See <see cref="StartAsync"/>.</exception>
    Task<Approval> StartReportingResultAsync(Guid id, string? runKey = null, CancellationToken cancellationToken = default);

    /// <summary>Frees a concurrency group from a run that has died without a result. It does not stop that run.</summary>
    /// <param name="id">The request of the dead run, or an approval that waits for it.</param>
    /// <param name="running">The request of the dead run. If that run has already ended, nothing changes.</param>
    /// <param name="reason">Why, 1 to 4000 characters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval that <paramref name="id"/> names.</returns>
    /// <exception cref="ApprovalsException">403 unless the caller may revoke the approval, or 409 or 410 if it cannot start.</exception>
    Task<Approval> ReleaseAsync(Guid id, Guid running, string reason, CancellationToken cancellationToken = default);

    /// <summary>
    /// Creates a request. A retry with the same key and body returns the approval that the first call created. When that approval has
    /// expired, the call asks again, under the key with a <c>+</c> at its end.
    /// </summary>
    /// <param name="request">What to decide, and who decides.</param>
    /// <param name="idempotencyKey">
    /// 1 to 255 visible ASCII characters, unique for this request. If it is null, the key is random, which makes the client's own retries
    /// safe, but not a retry by a new process. A program that may be restarted passes a key that it can reproduce, such as the number of
    /// its build.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval, which an automatic approval may have decided already.</returns>
    /// <exception cref="ApprovalsException">
    /// 400 <c>invalid-request</c> with an error for each invalid field, 403 <c>policy-violation</c> when a policy of the operator does
    /// not allow such a request, 409 <c>revoked</c> when the key's approval was revoked, or 422 <c>idempotency-key-reused</c> when the
    /// key was used with another body.
    /// </exception>
    Task<Approval> CreateAsync(CreateApproval request, string? idempotencyKey = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Takes a decision for one run, so that no other run can use it. It also succeeds for a rejection, so guard an action with
    /// <see cref="StartAsync"/> instead.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="idempotencyKey">The run key, as for <see cref="StartAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The decided approval.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller is the requester, 409 <c>not-decided</c>, <c>frozen</c> or <c>already-collected</c>, or 410 <c>expired</c>
    /// or <c>erased</c>.
    /// </exception>
    Task<Approval> CollectAsync(Guid id, string? idempotencyKey = null, CancellationToken cancellationToken = default);

    /// <summary>Reads an approval with its context and its comments.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ApprovalsException">404 when there is no such approval or the caller may not read it.</exception>
    Task<Approval> GetAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>
    /// Checks that the approved action may run now. Call it immediately before the action, for every approval that the action depends on.
    /// Each call asks the server, and never uses the local clock.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">
    /// The action must not run. The code is <c>not-decided</c>, <c>frozen</c>, <c>not-approved</c> (rejected or cancelled),
    /// <c>expired</c>, <c>erased</c> or <c>revoked</c>, and <see cref="Problem.Approval"/> is the approval. Any other code means that the
    /// approval could not be read, for example because the server did not respond in <see cref="ApprovalsClientOptions.MaxAttempts"/>
    /// attempts.
    /// </exception>
    Task<Approval> EnsureApprovedAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>Votes for the approval. Repeating your own vote changes nothing and is not an error.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="body">Comment, inputs and revision; null when there are none.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval after the vote.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 <c>not-an-approver</c> or <c>self-approval</c>, 409 <c>already-decided</c>, <c>already-voted</c>, <c>stage-not-open</c> or
    /// <c>inputs-conflict</c>, 412 when the revision is not the current one, or 422 when the request needs a comment or other inputs.
    /// </exception>
    Task<Approval> ApproveAsync(Guid id, ApproveBody? body = null, CancellationToken cancellationToken = default);

    /// <summary>Votes against the approval. Repeating your own vote changes nothing and is not an error.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="body">The reason, which is required, and comment, inputs and revision.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval after the vote.</returns>
    /// <exception cref="ApprovalsException">As for <see cref="ApproveAsync"/>.</exception>
    Task<Approval> RejectAsync(Guid id, RejectBody body, CancellationToken cancellationToken = default);

    /// <summary>Retracts the caller's vote while its stage is open. Without a vote nothing changes.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval without the vote.</returns>
    /// <exception cref="ApprovalsException">
    /// 409 <c>already-decided</c>, <c>stage-not-open</c>, or <c>too-many</c> after 50 retractions.
    /// </exception>
    Task<Approval> RetractVoteAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>Delegates the caller's voting right to another person.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="to">The delegate, <c>user:NAME</c>.</param>
    /// <param name="reason">Why, at most 4000 characters; null for no reason.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with the delegation.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 <c>not-an-approver</c>, 409 <c>already-voted</c> when the caller has voted, 409 <c>delegation-refused</c> when that person
    /// cannot be the delegate, or 409 <c>too-many</c> after 50 delegations.
    /// </exception>
    Task<Approval> DelegateAsync(Guid id, string to, string? reason = null, CancellationToken cancellationToken = default);

    /// <summary>Revokes the caller's delegation. Without a delegation nothing changes.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval without the delegation.</returns>
    /// <exception cref="ApprovalsException">
    /// 409 <c>already-voted</c> when the delegate has voted, and that vote or a closed stage needs the right.
    /// </exception>
    Task<Approval> RevokeDelegationAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>Withdraws the request. Only its requester and operators may do this.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="reason">Why, at most 4000 characters; null for no reason.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The cancelled approval.</returns>
    /// <exception cref="ApprovalsException">403 for other callers, or 409 <c>already-decided</c>.</exception>
    Task<Approval> CancelAsync(Guid id, string? reason = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Revokes an approval, so that it opens no gate and cannot be redeemed. Tokens and receipts that were already issued remain valid.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="reason">Why, 1 to 4000 characters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with <see cref="Approval.Revoked"/> set.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller is the requester, the initiator, an operator, or someone the approval speaks for, such as a voter; or 409
    /// <c>not-decided</c> or <c>not-approved</c>.
    /// </exception>
    Task<Approval> RevokeAsync(Guid id, string reason, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reports what happened when the approved action ran, even if the approval has expired or was revoked since. An approval has one
    /// result. Repeating the same report changes nothing.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="report">The outcome, and optionally an exit code, a message and a link.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with <see cref="Approval.Result"/> set.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller is the requester; 409 <c>not-decided</c>, <c>not-approved</c> or <c>already-reported</c>.
    /// </exception>
    Task<Approval> ReportResultAsync(Guid id, ResultReport report, CancellationToken cancellationToken = default);

    /// <summary>Decides without votes, for an emergency. The caller needs the operator role.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="outcome">Approved or rejected.</param>
    /// <param name="reason">Why, 1 to 4000 characters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The decided approval.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 without the role, 403 <c>self-approval</c> for the approval of your own request, unless it allows that, or 409
    /// <c>already-decided</c>.
    /// </exception>
    Task<Approval> OverrideAsync(Guid id, ApprovalStatus outcome, string reason, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reminds the people whose vote is missing. Only the requester and operators may do this. Within a minute after a reminder the call
    /// succeeds and sends nothing.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ApprovalsException">
    /// 403 for other callers, 409 <c>already-decided</c>, or 409 <c>too-many</c> after 200 reminders.
    /// </exception>
    Task RemindAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>
    /// Exchanges an approval of the caller's own request for a token. Any system that trusts the server as an OIDC issuer, such as a
    /// secrets manager, can accept it. A retry returns the same token until it expires.
    /// </summary>
    /// <param name="id">The approval, which was asked for under a named policy.</param>
    /// <param name="audience">The recipient of the token: one of the audiences that the policy allows. There is one token for each.</param>
    /// <param name="context">
    /// The facts that the caller is about to use, as a JSON object; the call is refused if others were approved. If it is null, they are
    /// not compared.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The token, which is valid for a few minutes, and its expiry.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 <c>policy-violation</c> when the policy does not allow the audience, 409 <c>not-decided</c>, <c>not-approved</c>,
    /// <c>context-mismatch</c> or <c>already-redeemed</c>, or 410 <c>expired</c> or <c>erased</c>.
    /// </exception>
    /// <exception cref="FormatException">As for <see cref="Receipt.IsAbout"/>.</exception>
    Task<ApprovalToken> RedeemAsync(Guid id, string audience, JsonElement? context = null, CancellationToken cancellationToken = default);

    /// <summary>Lists the active allowances that the caller granted, or that approve the caller's requests.</summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The allowances, sorted by expiry.</returns>
    Task<IReadOnlyList<GrantedAllowance>> AllowancesAsync(CancellationToken cancellationToken = default);

    /// <summary>Revokes the allowance of an approval, so that later requests need votes. A retry changes nothing.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with the end of its allowance.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller granted it, requested it or is an operator, or 409 <c>not-decided</c>.
    /// </exception>
    Task<Approval> EndAllowanceAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>Adds a comment, even after the decision. A retry with the same key and text adds nothing.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="text">1 to 4000 characters.</param>
    /// <param name="idempotencyKey">As for <see cref="CreateAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with the comment.</returns>
    /// <exception cref="ApprovalsException">
    /// 409 <c>too-many</c> after 200 comments, or 422 <c>idempotency-key-reused</c> when the key was used with another text.
    /// </exception>
    Task<Approval> CommentAsync(Guid id, string text, string? idempotencyKey = null, CancellationToken cancellationToken = default);

    /// <summary>Casts 1 to 100 votes in one call. Each vote is accepted or refused independently of the others.</summary>
    /// <param name="decisions">The votes, each on another approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>
    /// The result of each vote, in the order of <paramref name="decisions"/>. A refused vote is a result and throws nothing.
    /// </returns>
    /// <exception cref="ApprovalsException">400 when an entry is malformed; then no vote is cast.</exception>
    Task<IReadOnlyList<BatchResult>> BatchAsync(IReadOnlyList<BatchDecision> decisions, CancellationToken cancellationToken = default);

    /// <summary>
    /// Waits until the approval is decided, without a time limit. Restarts of the service, lost connections, 5xx responses and rate
    /// limits do not end the wait.
    /// </summary>
    /// <remarks>
    /// The first <see cref="ApprovalsClientOptions.MaxLongPolls"/> waits have a request of their own, which the service answers with the
    /// decision. All further ones share one connection to the event stream, so that thousands of waits need no more connections.
    /// </remarks>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Ends the wait; the approval stays pending.</param>
    /// <returns>The decided approval.</returns>
    /// <exception cref="ApprovalsException">
    /// The service refuses the request, such as with 401 or 404, or with 410 <c>expired</c> when the approval has expired or was revoked.
    /// </exception>
    Task<Approval> WaitForDecisionAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>
    /// Streams changes to the approvals that the caller can read. The stream continues after server restarts and lost connections.
    /// </summary>
    /// <remarks>
    /// Without <paramref name="since"/> the first message has only a position. A caller that reads an approval after that message misses
    /// no change.
    /// </remarks>
    /// <param name="since">The <see cref="ApprovalChange.Position"/> after which to continue; null to begin with what happens now.</param>
    /// <param name="cancellationToken">Closes the stream.</param>
    /// <exception cref="ApprovalsException">The service refuses the request, such as with 401.</exception>
    IAsyncEnumerable<ApprovalChange> ChangesAsync(long? since = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Lists the pending approvals that the caller may read. Each page is requested when the loop over the result reaches it.
    /// </summary>
    /// <param name="query">Filters and order; null for all, the nearest deadline first.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Approvals without their comments and without very large values; <see cref="GetAsync"/> returns these.</returns>
    IAsyncEnumerable<Approval> PendingAsync(PendingQuery? query = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Lists the decided approvals that the caller may read. Each page is requested when the loop over the result reaches it.
    /// </summary>
    /// <param name="query">Filters and order; null for all, the newest decision first.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Approvals without their comments and without very large values; <see cref="GetAsync"/> returns these.</returns>
    IAsyncEnumerable<Approval> HistoryAsync(HistoryQuery? query = null, CancellationToken cancellationToken = default);

    /// <summary>Reads the audit chain of an approval.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>All events, in the order of their version.</returns>
    /// <exception cref="ApprovalsException">404 when there is no such approval or the caller may not read it.</exception>
    Task<IReadOnlyList<AuditEntry>> AuditAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads the receipt of a decided approval: a signed statement that anybody can check with <see cref="Receipt.Verify"/>.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>A JWS in compact form (RFC 7515), signed with ES256.</returns>
    /// <exception cref="ApprovalsException">
    /// 409 <c>not-decided</c> while the approval is pending, 409 <c>not-verified</c> when it does not agree with its journal, 410
    /// <c>erased</c> after it was erased.
    /// </exception>
    Task<string> ReceiptAsync(Guid id, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads the public keys for <see cref="Receipt.Verify"/>. A caller may store them, and has to read them again when a receipt names a
    /// key that is not among them, because the service adds keys.
    /// </summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>A JSON Web Key Set (RFC 7517).</returns>
    Task<string> KeySetAsync(CancellationToken cancellationToken = default);

    /// <summary>Returns statistics for the approvals that were created in a period.</summary>
    /// <param name="from">Created at this time or later; null for no limit.</param>
    /// <param name="to">Created before this time; null for no limit.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ApprovalsException">
    /// 403 without the auditor or operator role, 400 for more approvals than the database counts in time.
    /// </exception>
    Task<Statistics> StatisticsAsync(DateTimeOffset? from = null, DateTimeOffset? to = null, CancellationToken cancellationToken = default);

    /// <summary>Returns statistics for the approvals that match filters, such as those of one policy.</summary>
    /// <param name="query">The period and the other filters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <inheritdoc cref="StatisticsAsync" path="/exception"/>
    Task<Statistics> QueryStatisticsAsync(StatisticsQuery query, CancellationToken cancellationToken = default) =>
        query.Automatic is null && query.Policy is null
            ? StatisticsAsync(query.From, query.To, cancellationToken)
            : throw new NotSupportedException("This client can filter statistics only by time.");
}
