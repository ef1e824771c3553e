using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Starting;
using Approvals.Client.Transport;

namespace Approvals.Client;

/// <summary>
/// Calls an approval service. Safe for concurrent use. Every method throws <see cref="ApprovalsException"/> when the service refuses or does not
/// answer in <see cref="ApprovalsClientOptions.MaxAttempts"/> attempts, and <see cref="OperationCanceledException"/> when its token is cancelled;
/// a change may have had its effect then. The methods list only the errors that need an explanation.
/// </summary>
/// <remarks>
/// Create one client for each service and keep it, because all its waits share their connections. Every change carries an idempotency key, which stays
/// the same over the client's own retries, so that a change whose answer was lost has its effect once.
/// </remarks>
public sealed class ApprovalsClient
{
    private readonly Exchange exchange;
    private readonly Repeater repeater;
    private readonly DecisionWaits waits;
    private readonly Func<EventStream> newStream;
    private readonly SingleUse singleUse;
    private readonly HttpClient http;
    private readonly ApprovalsClientOptions options;

    /// <summary>Creates a client with connections of its own.</summary>
    /// <param name="address">The root of the service, such as <c>https://approvals.example.com</c>.</param>
    /// <param name="apiKey">The bearer token: an API key (<c>ak_…</c>) or a JWT. If it is null, the client uses
    /// <c>APPROVALS_TOKEN_FILE</c> or <c>APPROVALS_OIDC_AUDIENCE</c> (see <see cref="AccessTokens"/>), or else sends no token.</param>
    public ApprovalsClient(Uri address, string? apiKey = null)
        : this(Connections.NewClient(address), OptionsFor(apiKey))
    {
    }

    /// <summary>Creates a client that sends its requests with <paramref name="http"/>.</summary>
    /// <param name="http">
    /// Its <see cref="HttpClient.BaseAddress"/> is the root of the service and ends with a slash. The client does not dispose it. Let its handler follow no
    /// redirects (<see cref="SocketsHttpHandler.AllowAutoRedirect"/>), because it would drop the token.
    /// </param>
    /// <param name="options">Null: the defaults, and no token.</param>
    public ApprovalsClient(HttpClient http, ApprovalsClientOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(http);
        options ??= new ApprovalsClientOptions();
        exchange = new Exchange(http, options);
        repeater = new Repeater(exchange, options);
        waits = new DecisionWaits(http, exchange, options);
        newStream = () => new EventStream(http, exchange, options);
        Starts = new StartLoop(exchange, waits, options);
        singleUse = new SingleUse(this, exchange, options);
        this.http = http;
        this.options = options;
    }

    internal StartLoop Starts { get; }

    /// <summary>The page of an approval, without any user name or password in the address.</summary>
    internal string PageOf(Guid id) => new Uri(http.BaseAddress!, $"approvals/{id:D}").GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);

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
    public Task<Approval> AskAsync(CreateApproval request, string? resumeKey = null, CancellationToken cancellationToken = default) =>
        singleUse.AskAsync(request, resumeKey ?? Guid.NewGuid().ToString("N"), cancellationToken);

    /// <summary>
    /// Waits until the approved action may start, and records the start, so that no other run can use the approval. Run the action
    /// immediately after this call returns. It waits for the decision, a freeze, another run and the server, without a time limit.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="runKey">
    /// 1 to 255 visible ASCII characters that identify one run. A call with the same key is checked again, and can succeed again. Never
    /// use the key of the create call or a job ID, which a second run would have too. If it is null, the key is random, unless this
    /// client's <see cref="AskAsync"/> returned the approval.
    /// </param>
    /// <param name="cancellationToken">Ends the wait; the request stays as it is.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">
    /// The action must not run: 403 unless the caller is the requester, 409 <c>not-approved</c> (rejected or cancelled),
    /// <c>already-collected</c> or <c>superseded</c>, or 410 <c>expired</c>, <c>revoked</c> or <c>erased</c>.
    /// </exception>
    public Task<Approval> StartAsync(Guid id, string? runKey = null, CancellationToken cancellationToken = default) =>
        WaitAndStartAsync(id, runKey, reportsResult: false, cancellationToken);

    /// <summary>
    /// Like <see cref="StartAsync"/>, but newer runs of the request's concurrency group then wait until you call
    /// <see cref="ReportResultAsync"/>. Report a result even if the action fails.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="runKey">See <see cref="StartAsync"/>.</param>
    /// <param name="cancellationToken">Ends the wait; the request stays as it is.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">The action must not run. See <see cref="StartAsync"/>.</exception>
    public Task<Approval> StartReportingResultAsync(Guid id, string? runKey = null, CancellationToken cancellationToken = default) =>
        WaitAndStartAsync(id, runKey, reportsResult: true, cancellationToken);

    /// <summary>Frees a concurrency group from a run that has died without a result. It does not stop that run.</summary>
    /// <param name="id">The approval that waits.</param>
    /// <param name="running">Its <see cref="Approval.Running"/>. If that run has already ended, nothing changes.</param>
    /// <param name="reason">Why, 1 to 4000 characters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval that waited.</returns>
    /// <exception cref="ApprovalsException">403 unless the caller may revoke the approval, or 409 or 410 if it cannot start.</exception>
    public Task<Approval> ReleaseAsync(Guid id, Guid running, string reason, CancellationToken cancellationToken = default) => ChangeAsync(
        Call.Post(PathOf(id, "/release"), new ReleaseBody(running, reason), ClientJson.Default.ReleaseBody), cancellationToken);

    /// <summary>Like <see cref="StartAsync"/>, but throws instead of waiting, and retries only as other calls do.</summary>
    internal Task<Approval> StartNowAsync(Guid id, string runKey, CancellationToken cancellationToken) =>
        StartCall.SendAsync(repeater, id, runKey, reportsResult: false, cancellationToken);

    private Task<Approval> WaitAndStartAsync(Guid id, string? runKey, bool reportsResult, CancellationToken cancellationToken)
    {
        var key = runKey ?? singleUse.Keys.Find(id) ?? StartLoop.NewRunKey();
        return Starts.RunAsync(
            id, () => Starts.TryStartAsync(id, key, reportsResult, cancellationToken), options.OnWait, limit: null, cancellationToken);
    }

    /// <summary>
    /// Creates a request. Repeated with the same key and the same body, the call returns the approval that the first call created. When that approval has
    /// expired, the call asks anew, under the key with a <c>+</c> at its end.
    /// </summary>
    /// <param name="request">What to decide, and who decides.</param>
    /// <param name="idempotencyKey">
    /// 1 to 255 visible ASCII characters, unique for this request. Null: a random key, which makes the client's own retries safe, but not a repeat by a
    /// new process. A program that may be restarted passes a key that it can make again, such as the number of its build.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval, which an automatic approval may have decided already.</returns>
    /// <exception cref="ApprovalsException">
    /// 400 <c>invalid-request</c> with an error for each invalid field, 403 <c>policy-violation</c> when a policy of the operator does not allow such a request,
    /// 409 <c>revoked</c> when the key's approval was revoked, or 422 <c>idempotency-key-reused</c> when the key was used with another body.
    /// </exception>
    public Task<Approval> CreateAsync(CreateApproval request, string? idempotencyKey = null, CancellationToken cancellationToken = default) =>
        CreateOrRenewAsync(Call.Post("api/approvals", request, ClientJson.Default.CreateApproval, idempotencyKey), cancellationToken);

    /// <summary>Creates a request that the key finds until the request is collected or has expired. After that, the key asks again.</summary>
    /// <exception cref="ApprovalsException">409 <c>expired</c> or <c>revoked</c>, once. The next call creates a request.</exception>
    internal Task<Approval> CreateUntilCollectedAsync(CreateApproval request, string key, CancellationToken cancellationToken) =>
        ChangeAsync(CreateUntilCollectedCall(request, key), cancellationToken);

    internal static Call CreateUntilCollectedCall(CreateApproval request, string key) =>
        Call.Post("api/approvals?untilCollected=true", request, ClientJson.Default.CreateApproval, key);

    /// <summary>
    /// Takes a decision for one run, so that no other run can use it. It also succeeds for a rejection, so guard an action
    /// with <see cref="StartAsync"/> instead.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="idempotencyKey">The run key, as for <see cref="StartAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The decided approval.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller is the requester, 409 <c>not-decided</c>, <c>frozen</c> or <c>already-collected</c>, or 410 <c>expired</c>
    /// or <c>erased</c>.
    /// </exception>
    public Task<Approval> CollectAsync(Guid id, string? idempotencyKey = null, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/collect"), idempotencyKey ?? singleUse.Keys.Find(id)), cancellationToken);

    /// <summary>Reads an approval with its context and its comments.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ApprovalsException">404 when there is no such approval or the caller may not read it.</exception>
    public Task<Approval> GetAsync(Guid id, CancellationToken cancellationToken = default) => ChangeAsync(Call.Get(PathOf(id)), cancellationToken);

    /// <summary>
    /// Checks that the approved action may run now. Call it immediately before the action, for every approval that the action depends on.
    /// Each call asks the server, and never uses the local clock.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval, whose <see cref="Approval.EffectiveStatus"/> is approved.</returns>
    /// <exception cref="ApprovalsException">
    /// The action must not run. The code is <c>not-decided</c>, <c>frozen</c>,
    /// <c>not-approved</c> (rejected or cancelled), <c>expired</c>, <c>erased</c> or
    /// <c>revoked</c>, and <see cref="Problem.Approval"/> is the approval. Any other code means that the approval could not be read, for
    /// example because the server did not respond in <see cref="ApprovalsClientOptions.MaxAttempts"/> attempts.
    /// </exception>
    public Task<Approval> EnsureApprovedAsync(Guid id, CancellationToken cancellationToken = default) =>
        ApprovalCheck.EnsureApprovedAsync(repeater, id, cancellationToken);

    /// <summary>Like <see cref="GetAsync"/>, but sets <see cref="Approval.EffectiveStatus"/> even before server 0.3.0.</summary>
    internal Task<Approval> GetCurrentAsync(Guid id, CancellationToken cancellationToken) =>
        ApprovalCheck.ReadAsync(repeater, id, cancellationToken);

    /// <summary>Votes for the approval. Repeating an own vote changes nothing and is no error.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="body">Comment, inputs and revision; null when there are none.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval after the vote.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 <c>not-an-approver</c> or <c>self-approval</c>, 409 <c>already-decided</c>, <c>already-voted</c>, <c>stage-not-open</c> or
    /// <c>inputs-conflict</c>, 412 when the revision is not the current one, or 422 when the request needs a comment or other inputs.
    /// </exception>
    public Task<Approval> ApproveAsync(Guid id, ApproveBody? body = null, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/approve"), body ?? new ApproveBody(), ClientJson.Default.ApproveBody), cancellationToken);

    /// <summary>Votes against the approval. Repeating an own vote changes nothing and is no error.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="body">The reason, which is required, and comment, inputs and revision.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval after the vote.</returns>
    /// <exception cref="ApprovalsException">As for <see cref="ApproveAsync"/>.</exception>
    public Task<Approval> RejectAsync(Guid id, RejectBody body, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/reject"), body, ClientJson.Default.RejectBody), cancellationToken);

    /// <summary>Retracts the caller's vote while its stage is open. Without a vote nothing changes.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval without the vote.</returns>
    /// <exception cref="ApprovalsException">409 <c>already-decided</c>, <c>stage-not-open</c>, or <c>too-many</c> after 50 retractions.</exception>
    public Task<Approval> RetractVoteAsync(Guid id, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Delete(PathOf(id, "/vote")), cancellationToken);

    /// <summary>Delegates the caller's voting right to another person.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="to">The delegate, <c>user:NAME</c>.</param>
    /// <param name="reason">Why, at most 4000 characters; null for no reason.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with the delegation.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 <c>not-an-approver</c>, 409 <c>already-voted</c> when the caller has voted, 409 <c>delegation-refused</c> when that person cannot be the
    /// delegate, or 409 <c>too-many</c> after 50 delegations.
    /// </exception>
    public Task<Approval> DelegateAsync(Guid id, string to, string? reason = null, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/delegate"), new DelegateBody(to, reason), ClientJson.Default.DelegateBody), cancellationToken);

    /// <summary>Revokes the caller's delegation. Without a delegation nothing changes.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval without the delegation.</returns>
    /// <exception cref="ApprovalsException">409 <c>already-voted</c> when the delegate has voted, and that vote or a closed stage needs the right.</exception>
    public Task<Approval> RevokeDelegationAsync(Guid id, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Delete(PathOf(id, "/delegate")), cancellationToken);

    /// <summary>Withdraws the request. Only its requester and operators may do this.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="reason">Why, at most 4000 characters; null for no reason.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The cancelled approval.</returns>
    /// <exception cref="ApprovalsException">403 for other callers, or 409 <c>already-decided</c>.</exception>
    public Task<Approval> CancelAsync(Guid id, string? reason = null, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/cancel"), new ReasonBody(reason), ClientJson.Default.ReasonBody), cancellationToken);

    /// <summary>Cancels a request because the program that waits for it gives up.</summary>
    /// <param name="reason">One of <see cref="WithdrawalReasons"/>.</param>
    internal Task<Approval> WithdrawAsync(Guid id, string reason, CancellationToken cancellationToken) =>
        ChangeAsync(WithdrawalCall(PathOf(id, "/cancel"), reason), cancellationToken);

    /// <summary>Like <see cref="WithdrawAsync"/>, but revokes a request that is already approved.</summary>
    internal Task<Approval> WithdrawApprovedAsync(Guid id, string reason, CancellationToken cancellationToken) =>
        ChangeAsync(WithdrawalCall(PathOf(id, "/revoke"), reason), cancellationToken);

    /// <summary>Revokes an approval, so that it opens no gate and cannot be redeemed. Tokens and receipts that were already issued remain valid.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="reason">Why, 1 to 4000 characters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with <see cref="Approval.Revoked"/> set.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller is the requester, the initiator, an operator, or someone the approval speaks for, such as a voter;
    /// or 409 <c>not-decided</c> or <c>not-approved</c>.
    /// </exception>
    public Task<Approval> RevokeAsync(Guid id, string reason, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/revoke"), new ReasonBody(reason), ClientJson.Default.ReasonBody), cancellationToken);

    /// <summary>
    /// Reports what happened when the approved action ran, even if the approval has expired or was revoked since.
    /// An approval has one result. Repeating the same report changes nothing.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="report">The outcome, and optionally an exit code, a message and a link.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with <see cref="Approval.Result"/> set.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 unless the caller is the requester; 409 <c>not-decided</c>, <c>not-approved</c> or <c>already-reported</c>;
    /// or 404 from a server older than 0.3.0.
    /// </exception>
    public Task<Approval> ReportResultAsync(Guid id, ResultReport report, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(report);
        return ChangeAsync(Call.Post(PathOf(id, "/result"), report, ClientJson.Default.ResultReport), cancellationToken);
    }

    /// <summary>For a run that holds its concurrency group. It continues through an outage until it is cancelled.</summary>
    internal Task<Approval> ReportResultPatientlyAsync(
        Guid id, ResultReport report, Action<string> warn, CancellationToken cancellationToken)
    {
        var patient = new Repeater(exchange, options with { MaxAttempts = int.MaxValue })
        {
            OnFirstRetry = failure => warn($"Retrying the report of the result, which other runs wait for: {failure.Message}"),
        };
        var call = Call.Post(PathOf(id, "/result"), report, ClientJson.Default.ResultReport);
        return patient.SendAsync(call, ClientJson.Default.Approval, cancellationToken);
    }

    /// <summary>Decides without votes, for an emergency. The caller needs the role operator.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="outcome">Approved or rejected.</param>
    /// <param name="reason">Why, 1 to 4000 characters.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The decided approval.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 without the role, 403 <c>self-approval</c> for the approval of an own request that does not allow it, or 409 <c>already-decided</c>.
    /// </exception>
    public Task<Approval> OverrideAsync(Guid id, ApprovalStatus outcome, string reason, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/override"), new OverrideBody(outcome, reason), ClientJson.Default.OverrideBody), cancellationToken);

    /// <summary>
    /// Reminds the people whose vote is missing. Only the requester and operators may do this. Within a minute after a reminder the call succeeds and
    /// sends nothing.
    /// </summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ApprovalsException">
    /// 403 for other callers, 409 <c>already-decided</c>, or 409 <c>too-many</c> after 200 reminders.
    /// </exception>
    public Task RemindAsync(Guid id, CancellationToken cancellationToken = default) =>
        repeater.SendAsync(Call.Post(PathOf(id, "/remind")), cancellationToken);

    /// <summary>
    /// Exchanges an approval of the caller's own request for a token. Whatever trusts an OpenID issuer, such as a vault or a cloud, can give a secret for it.
    /// Repeated, the call returns the same token until that ends.
    /// </summary>
    /// <param name="id">The approval, which was asked for under a named policy.</param>
    /// <param name="audience">Whom the token is for: one of the audiences that the policy allows. There is one token for each.</param>
    /// <param name="context">The facts that the caller is about to use, as a JSON object; the call is refused if others were approved. Null: they are not compared.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The token, which counts for a few minutes, and when it ends.</returns>
    /// <exception cref="ApprovalsException">
    /// 403 <c>policy-violation</c> when the policy does not allow the audience, 409 <c>not-decided</c>, <c>not-approved</c>, <c>context-mismatch</c> or
    /// <c>already-redeemed</c>, or 410 <c>expired</c> or <c>erased</c>.
    /// </exception>
    /// <exception cref="FormatException">As for <see cref="Receipt.IsAbout"/>.</exception>
    public Task<ApprovalToken> RedeemAsync(
        Guid id, string audience, JsonElement? context = null, CancellationToken cancellationToken = default) =>
        repeater.SendAsync(RedeemCall(id, audience, context), ClientJson.Default.ApprovalToken, cancellationToken);

    /// <summary>Like <see cref="RedeemAsync"/>, but as part of an attempt of <see cref="StartLoop"/>.</summary>
    internal Task<ApprovalToken> TryRedeemAsync(Guid id, string audience, JsonElement? context, CancellationToken cancellationToken) =>
        Starts.TrySendAsync(RedeemCall(id, audience, context), ClientJson.Default.ApprovalToken, cancellationToken);

    /// <summary>Lists the allowances in force that the caller granted, or that approve the caller's requests.</summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The one that ends first at the beginning.</returns>
    public async Task<IReadOnlyList<GrantedAllowance>> AllowancesAsync(CancellationToken cancellationToken = default) =>
        (await repeater.SendAsync(Call.Get("api/allowances"), ClientJson.Default.AllowanceList, cancellationToken).ConfigureAwait(false)).Items;

    /// <summary>Ends what an approval allows for later requests, which are asked about again. After its end nothing changes.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with the end of its allowance.</returns>
    /// <exception cref="ApprovalsException">403 for others than those who granted it, its requester and operators, or 409 <c>not-decided</c>.</exception>
    public Task<Approval> EndAllowanceAsync(Guid id, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Delete(PathOf(id, "/allowance")), cancellationToken);

    /// <summary>Adds a comment, also after the decision. Repeated with the same key and the same text, the call adds nothing.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="text">1 to 4000 characters.</param>
    /// <param name="idempotencyKey">As for <see cref="CreateAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The approval with the comment.</returns>
    /// <exception cref="ApprovalsException">
    /// 409 <c>too-many</c> after 200 comments, or 422 <c>idempotency-key-reused</c> when the key was used with another text.
    /// </exception>
    public Task<Approval> CommentAsync(Guid id, string text, string? idempotencyKey = null, CancellationToken cancellationToken = default) =>
        ChangeAsync(Call.Post(PathOf(id, "/comments"), new CommentBody(text), ClientJson.Default.CommentBody, idempotencyKey), cancellationToken);

    /// <summary>Casts 1 to 100 votes in one call. Each vote is accepted or refused independently of the others.</summary>
    /// <param name="decisions">The votes, each on another approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The result of each vote, in the order of <paramref name="decisions"/>. A refused vote is a result and throws nothing.</returns>
    /// <exception cref="ApprovalsException">400 when an entry is malformed; then no vote is cast.</exception>
    public async Task<IReadOnlyList<BatchResult>> BatchAsync(IReadOnlyList<BatchDecision> decisions, CancellationToken cancellationToken = default)
    {
        var call = Call.Post("api/approvals/batch", new BatchBody(decisions), ClientJson.Default.BatchBody);
        return (await repeater.SendAsync(call, ClientJson.Default.BatchResults, cancellationToken).ConfigureAwait(false)).Results;
    }

    /// <summary>
    /// Waits until the approval is decided, without a time limit. Restarts of the service, lost connections, 5xx answers and rate limits do not end
    /// the wait.
    /// </summary>
    /// <remarks>
    /// The first <see cref="ApprovalsClientOptions.MaxLongPolls"/> waits have a request of their own, which the service answers with the decision. All
    /// further ones share one connection to the event stream, so that thousands of waits need no more connections.
    /// </remarks>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Ends the wait; the approval stays pending.</param>
    /// <returns>The decided approval.</returns>
    /// <exception cref="ApprovalsException">
    /// The service refuses the request, such as with 401 or 404, or with 410 <c>expired</c> when the request was approved and the approval counts no more.
    /// </exception>
    public Task<Approval> WaitForDecisionAsync(Guid id, CancellationToken cancellationToken = default) =>
        waits.RunAsync(id, onHold: null, cancellationToken);

    /// <summary>Like <see cref="WaitForDecisionAsync"/>, but also reports why the request is on hold.</summary>
    internal Task<Approval> WaitAndReportAsync(Approval waiting, Action<string> report, CancellationToken cancellationToken)
    {
        Hold? last = null;
        ReportChange(waiting.Hold ?? waiting.StartHold);
        return waits.RunUntilStartAsync(waiting.Id, ReportChange, cancellationToken);

        void ReportChange(Hold? hold)
        {
            if (hold != last)
                report(hold?.Describe() ?? "The hold has ended.");
            last = hold;
        }
    }

    /// <summary>
    /// Tells what happens to the approvals that the caller may read, as it happens and without an end. Restarts of the service and lost connections do not end it.
    /// </summary>
    /// <remarks>Without <paramref name="since"/> the first message is about no approval. Whoever reads an approval after that message misses no change of it.</remarks>
    /// <param name="since">The <see cref="ApprovalChange.Position"/> after which to continue; null to begin with what happens now.</param>
    /// <param name="cancellationToken">Ends the messages.</param>
    /// <exception cref="ApprovalsException">The service refuses the request, such as with 401.</exception>
    public IAsyncEnumerable<ApprovalChange> ChangesAsync(long? since = null, CancellationToken cancellationToken = default) => newStream().FollowAsync(since, cancellationToken);

    /// <summary>Lists the pending approvals that the caller may read. Each page is requested when the loop over the result reaches it.</summary>
    /// <param name="query">Filters and order; null: all, the nearest deadline first.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Approvals without their comments and without very large texts; <see cref="GetAsync"/> returns these.</returns>
    public IAsyncEnumerable<Approval> PendingAsync(PendingQuery? query = null, CancellationToken cancellationToken = default) =>
        PagesAsync(cursor => Paths.Pending(query ?? new PendingQuery(), cursor), query?.OnUnreadable, cancellationToken);

    /// <summary>Lists the decided approvals that the caller may read. Each page is requested when the loop over the result reaches it.</summary>
    /// <param name="query">Filters and order; null: all, the newest decision first.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Approvals without their comments and without very large texts; <see cref="GetAsync"/> returns these.</returns>
    public IAsyncEnumerable<Approval> HistoryAsync(HistoryQuery? query = null, CancellationToken cancellationToken = default) =>
        PagesAsync(cursor => Paths.History(query ?? new HistoryQuery(), cursor), query?.OnUnreadable, cancellationToken);

    /// <summary>Reads the audit chain of an approval.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>All events, in the order of their version.</returns>
    /// <exception cref="ApprovalsException">404 when there is no such approval or the caller may not read it.</exception>
    public async Task<IReadOnlyList<AuditEntry>> AuditAsync(Guid id, CancellationToken cancellationToken = default) =>
        (await repeater.SendAsync(Call.Get(PathOf(id, "/audit")), ClientJson.Default.AuditEntries, cancellationToken).ConfigureAwait(false)).Items;

    /// <summary>Reads the receipt of a decided approval: a signed statement that anybody can check with <see cref="Receipt.Verify"/>.</summary>
    /// <param name="id">The approval.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>A JWS in compact form (RFC 7515), signed with ES256.</returns>
    /// <exception cref="ApprovalsException">
    /// 409 <c>not-decided</c> while the approval is pending, 409 <c>not-verified</c> when it does not agree with its journal, 410 <c>erased</c> after it was
    /// erased.
    /// </exception>
    public async Task<string> ReceiptAsync(Guid id, CancellationToken cancellationToken = default) =>
        Encoding.UTF8.GetString(await repeater.SendAsync(Call.Get(PathOf(id, "/receipt")), cancellationToken).ConfigureAwait(false));

    /// <summary>
    /// Reads the public keys for <see cref="Receipt.Verify"/>. A caller may store them, and has to read them again when a receipt names a key that is
    /// not among them, because the service adds keys.
    /// </summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>A JSON Web Key Set (RFC 7517).</returns>
    public async Task<string> KeySetAsync(CancellationToken cancellationToken = default) =>
        Encoding.UTF8.GetString(await repeater.SendAsync(Call.Get(".well-known/jwks.json"), cancellationToken).ConfigureAwait(false));

    /// <summary>Reads figures over the approvals that were created within a span of time.</summary>
    /// <param name="from">Created at this time or later; null: from the first approval on.</param>
    /// <param name="to">Created before this time; null: until now.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ApprovalsException">403 without the role auditor or operator, 400 for more approvals than the database counts in time.</exception>
    public Task<Statistics> StatisticsAsync(DateTimeOffset? from = null, DateTimeOffset? to = null, CancellationToken cancellationToken = default) =>
        repeater.SendAsync(Call.Get(Paths.Statistics(from, to)), ClientJson.Default.Statistics, cancellationToken);

    private static ApprovalsClientOptions OptionsFor(string? apiKey) => new()
    {
        ApiKey = apiKey,
        Token = apiKey is null ? AccessTokens.RenewingFromEnvironment(Environment.GetEnvironmentVariable) : null,
    };

    private static string PathOf(Guid id, string rest = "") => $"api/approvals/{id:D}{rest}";

    private static Call WithdrawalCall(string path, string reason) =>
        Call.Post(path, new ReasonBody(reason), ClientJson.Default.ReasonBody) with { ReasonCode = ReasonCodes.Withdrawn };

    private static Call RedeemCall(Guid id, string audience, JsonElement? context)
    {
        var body = new RedeemBody(audience, context is { } facts ? Receipt.HashOf(facts) : null);
        return Call.Post(PathOf(id, "/redeem"), body, ClientJson.Default.RedeemBody);
    }

    private async Task<Approval> CreateOrRenewAsync(Call call, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await ChangeAsync(call, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException late) when (late.Code == ErrorCodes.Expired && call.IdempotencyKey is { Length: < Call.LongestKey })
            {
                call = call with { IdempotencyKey = call.IdempotencyKey + "+" };
            }
        }
    }

    private Task<Approval> ChangeAsync(Call call, CancellationToken cancellationToken) =>
        repeater.SendAsync(call, ClientJson.Default.Approval, cancellationToken);

    private async IAsyncEnumerable<Approval> PagesAsync(Func<string?, string> path, Action<UnreadableApproval>? onUnreadable, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        string? cursor = null;
        do
        {
            var page = await repeater.SendAsync(Call.Get(path(cursor)), ClientJson.Default.ApprovalPage, cancellationToken).ConfigureAwait(false);
            foreach (var approval in page.Items)
                yield return approval;
            foreach (var approval in page.Unreadable ?? [])
                onUnreadable?.Invoke(approval);
            cursor = page.NextCursor;
        }
        while (cursor is not null);
    }
}
