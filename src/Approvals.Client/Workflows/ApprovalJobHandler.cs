using System.Net;
using System.Text.Json;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Starting;
using Approvals.Domain.Json;

namespace Approvals.Client.Workflows;

/// <summary>
/// Creates an approval and waits for its decision. The job succeeds when the request is approved and fails otherwise. The create request carries the
/// idempotency key of the job, so a restarted process resumes a pending or unused approval. An expired or used approval is requested
/// again. When the run is cancelled, the approval stays pending. When no job can use the approval any more, the request is cancelled.
/// The <c>contextFrom</c> field adds outputs of the job's dependencies to the context, as in <c>{"digest": "/build/digest"}</c>.
/// </summary>
/// <param name="client">The client that creates the approval.</param>
public sealed partial class ApprovalJobHandler(ApprovalsClient client) : IJobHandler, IExpiringJobHandler
{
    /// <summary>CI systems kill a process a few seconds after they signal it.</summary>
    private static readonly TimeSpan CreationGrace = TimeSpan.FromSeconds(5);

    /// <summary>The user who started the run, as <c>user:NAME</c>. That user cannot vote, even if a job names another initiator.</summary>
    public string? Initiator
    {
        get;
        init
        {
            field = value;
            Starters = new RunStarters(value is null ? [] : [value]);
        }
    }

    internal RunStarters Starters { get; init; } = new([]);

    /// <summary>If set, pending requests are cancelled with this job or with the run. Otherwise they stay resumable.</summary>
    internal CiJob? CiJob { get; init; }

    /// <summary>Checks the settings of the job as far as this is possible without the service.</summary>
    /// <param name="job">The job; its <see cref="Job.Config"/> is the body of the create request, with the fields of <see cref="CreateApproval"/>.</param>
    /// <returns>A sentence for each field that is wrong.</returns>
    public IEnumerable<string> Validate(Job job) => ApprovalConfig.FindErrors(job.Config).Concat(ContextReferences.FindErrors(job));

    /// <summary>Creates the approval of the job, or finds the one that an earlier process created, and waits for its decision.</summary>
    /// <param name="run">The job; see <see cref="Validate"/>.</param>
    /// <param name="cancellationToken">Ends the wait; the approval stays pending.</param>
    /// <returns>Success or failure, with an <see cref="ApprovalOutput"/>.</returns>
    /// <exception cref="ApprovalsException">The service refuses the request.</exception>
    public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
    {
        var config = run.Job.Config.Deserialize(ClientJson.Default.CreateApproval) ?? throw new JsonException("An approval job requires 'config'.");
        var request = config with { WorkflowId = config.WorkflowId ?? run.WorkflowId, JobId = config.JobId ?? run.Job.Id };
        request.Concurrency = GateOrder.ConcurrencyOf(request, run);
        if (ContextReferences.FindMissing(run.Job, run.Dependencies) is { } missing)
            return JobResult.Failure(missing);
        var key = run.IdempotencyKey;
        var values = ContextReferences.ValuesOf(run.Job, run.Dependencies);
        if (values is { } referenced)
        {
            // Other values get another key, and so another request. That request supersedes a pending one for the earlier values.
            key += $"-{CanonicalJson.Hash(referenced)}";
            request.Context = ContextReferences.Merge(request.Context, referenced);
            // The server recognizes a job key, and does not order the runs that share it.
            request.Concurrency ??= run.IdempotencyKey;
        }

        var result = await AskAsync(request, key, run, cancellationToken).ConfigureAwait(false);
        return result.Status == JobStatus.Succeeded
            ? JobResult.Success(ToJson(ApprovalOutput.Of(result) with { Context = values, CommandsHash = run.Scope?.Commands.Hash }))
            : result;
    }

    /// <summary>Reports a result. A server older than 0.3.0 cannot store it, which is not an error.</summary>
    /// <param name="onRetry">If set, the report continues through an outage, and this receives a line about that.</param>
    /// <exception cref="ApprovalsException">The result could not be reported.</exception>
    internal async Task ReportAsync(Guid id, ResultReport report, Action<string>? onRetry, CancellationToken cancellationToken)
    {
        try
        {
            var reporting = onRetry is null
                ? client.ReportResultAsync(id, report, cancellationToken)
                : client.ReportResultPatientlyAsync(id, report, onRetry, cancellationToken);
            await reporting.ConfigureAwait(false);
        }
        catch (ApprovalsException unknown) when (unknown.Status == HttpStatusCode.NotFound)
        {
            // The server has no such route.
        }
        catch (ApprovalsException reported) when (reported.Code == ErrorCodes.AlreadyReported)
        {
            await CommentOnOtherOutcomeAsync(id, report, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>A result never changes, so a comment tells the approvers that a resumed run ended differently.</summary>
    private async Task CommentOnOtherOutcomeAsync(Guid id, ResultReport report, CancellationToken cancellationToken)
    {
        var approval = await client.GetAsync(id, cancellationToken).ConfigureAwait(false);
        if (approval.Result?.Outcome == report.Outcome)
            return;
        var outcome = report.Outcome == ResultOutcome.Succeeded ? "succeeded" : "failed";
        var text = $"The run was resumed under this approval and {outcome}. {report.Message}";
        if (!approval.Comments.Any(comment => comment.Text == text))
            await client.CommentAsync(id, text, cancellationToken: cancellationToken).ConfigureAwait(false);
    }

    private async Task<JobResult> AskAsync(CreateApproval request, string key, JobRun run, CancellationToken cancellationToken)
    {
        var requests = new JobRequests(client, run, request, key, Starters);
        for (var renewals = 0; ; renewals++)
        {
            var result = await DecideAsync(requests, run, cancellationToken).ConfigureAwait(false);
            if (result.ErrorCode is not (ErrorCodes.Expired or ErrorCodes.AlreadyCollected))
                return result;
            var hasExpired = result.ErrorCode == ErrorCodes.Expired;
            if (renewals == RequiredApprovals.MaxRenewals && hasExpired)
                return result with { Reason = $"{result.Reason} It expired before use {renewals + 1} times. Increase validForMs." };
            if (renewals == RequiredApprovals.MaxRenewals)
                return result;
            run.Report($"{(hasExpired ? "the approval has expired" : "another run has used the approval")}; requesting it again");
        }
    }

    Task<JobResult?> IExpiringJobHandler.CheckAsync(JobResult result, CancellationToken cancellationToken) =>
        FindFailureAsync(client.Starts.TryCheckAsync(ApprovalOutput.Of(result).ApprovalId, cancellationToken));

    Task<JobResult?> IExpiringJobHandler.StartAsync(JobResult result, string runKey, CancellationToken cancellationToken) =>
        FindFailureAsync(client.Starts.TryStartAsync(ApprovalOutput.Of(result).ApprovalId, runKey, reportsResult: true, cancellationToken));

    StartWait IExpiringJobHandler.CreateWait(JobResult result, Action<string> report) =>
        client.Starts.CreateWait(ApprovalOutput.Of(result).ApprovalId, report);

    async Task<JobResult?> IExpiringJobHandler.WaitAsync(StartWait wait, ApprovalsException obstacle, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, CiJob?.Cancelled ?? CancellationToken.None);
        try
        {
            await wait.WaitAsync(obstacle, stop.Token).ConfigureAwait(false);
            CiJob?.Check();
            stop.Token.ThrowIfCancellationRequested();
            return null;
        }
        catch (ApprovalsException refusal)
        {
            return JobResult.Of(refusal);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return JobResult.Failure("The CI job was cancelled.");
        }
    }

    private async Task<JobResult> DecideAsync(JobRequests requests, JobRun run, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, CiJob?.Cancelled ?? CancellationToken.None);
        using var needed = CancellationTokenSource.CreateLinkedTokenSource(stop.Token, run.Unneeded);
        Approval? approval = null;
        try
        {
            approval = await CreateAsync(requests, stop.Token).ConfigureAwait(false);
            if (approval.Status == ApprovalStatus.Pending && approval.Hold?.Ready != true)
            {
                var approvers = approval.Progress?.WaitingOn is { Count: > 0 } names ? string.Join(", ", names) : "any approver";
                run.Report($"approval {approval.Id} is waiting for {approvers}: {client.PageOf(approval.Id)}");
            }

            if (approval.IsWaiting || approval.IsFrozen)
                approval = await WaitForDecisionAsync(approval, run, needed.Token).ConfigureAwait(false);
            if (approval.Status != ApprovalStatus.Approved)
                return JobResult.Failure(ApprovalCheck.DescribeDecision(approval), OutputOf(approval));
            return await ConfirmAsync(approval.Id, run, needed.Token, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (CiJob is not null && stop.IsCancellationRequested)
        {
            if (approval?.Status == ApprovalStatus.Pending)
                await requests.WithdrawAsync(approval.Id).ConfigureAwait(false);
            cancellationToken.ThrowIfCancellationRequested();
            return JobResult.Failure("The CI job was cancelled.");
        }
        catch (OperationCanceledException) when (run.Unneeded.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            if (approval is not null)
                await requests.WithdrawAsync(approval.Id).ConfigureAwait(false);
            return new JobResult(JobStatus.Skipped, WithdrawalReasons.UnneededByWorkflow);
        }
    }

    /// <returns>The decided request, even if its approval has lapsed.</returns>
    private async Task<Approval> WaitForDecisionAsync(Approval waiting, JobRun run, CancellationToken cancellationToken)
    {
        try
        {
            return await client.WaitAndReportAsync(waiting, run.Report, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException lapsed) when (lapsed.Code == ErrorCodes.Expired)
        {
            // The wait has one code for every lapse. The check or start that follows reports the exact reason.
            return waiting with { Status = ApprovalStatus.Approved };
        }
    }

    /// <summary>Checks the approval. If the orchestrator starts no job under it, this starts it instead, so that it is used once.</summary>
    /// <param name="needed">Ends a wait for a freeze or for the server.</param>
    private async Task<JobResult> ConfirmAsync(Guid id, JobRun run, CancellationToken needed, CancellationToken cancellationToken)
    {
        try
        {
            var confirmed = await client.Starts.RunAsync(id, AttemptAsync, run.Report, limit: null, needed).ConfigureAwait(false);
            return JobResult.Success(OutputOf(confirmed));
        }
        catch (ApprovalsException refusal) when (refusal.Problem?.Approval is { } read && IsSupersededByOwnRun(read, run))
        {
            return JobResult.Success(OutputOf(read));
        }
        catch (ApprovalsException refusal)
        {
            return FailureOf(refusal);
        }

        Task<Approval> AttemptAsync()
        {
            CiJob?.Check();
            CiJob?.Cancelled.ThrowIfCancellationRequested();
            return run.Scope is { IsCollectedLater: false } scope
                ? client.Starts.TryStartAsync(id, scope.Collector, reportsResult: false, cancellationToken)
                : client.Starts.TryCheckAsync(id, cancellationToken);
        }
    }

    /// <summary>A check cannot know that the newer request belongs to the same run. The start before each job does.</summary>
    private static bool IsSupersededByOwnRun(Approval approval, JobRun run) =>
        approval.IsSuperseded && run.Scope is { IsCollectedLater: true, IsOwn: { } isOwn } && isOwn(approval.SupersededBy!.Value);

    /// <summary>In CI, a create call outlasts the cancellation briefly, because its response identifies the request to cancel.</summary>
    private async Task<Approval> CreateAsync(JobRequests requests, CancellationToken stop)
    {
        if (CiJob is null)
            return await requests.CreateAsync(stop).ConfigureAwait(false);
        stop.ThrowIfCancellationRequested();
        using var creation = new CancellationTokenSource();
        await using var interruption = stop.Register(() => creation.CancelAfter(CreationGrace)).ConfigureAwait(false);
        return await requests.CreateAsync(creation.Token).ConfigureAwait(false);
    }

    private static async Task<JobResult?> FindFailureAsync(Task<Approval> attempt)
    {
        try
        {
            await attempt.ConfigureAwait(false);
            return null;
        }
        catch (ApprovalsException refusal)
        {
            return FailureOf(refusal);
        }
    }

    private static JobResult FailureOf(ApprovalsException refusal)
    {
        var failure = JobResult.Of(refusal);
        if (refusal.Problem?.Approval is { Decision: not null } decided)
            return failure with { Output = OutputOf(decided) };
        if (refusal.Code is ErrorCodes.Erased or ErrorCodes.Superseded)
            return failure;
        return failure with { Reason = $"The approval could not be checked: {failure.Reason}" };
    }

    private static JsonElement OutputOf(Approval decided) => ToJson(ApprovalOutput.From(decided));

    private static JsonElement ToJson(ApprovalOutput output) =>
        JsonSerializer.SerializeToElement(output, WorkflowJson.Default.ApprovalOutput);
}

/// <summary>
/// Finds what is wrong with the settings of an approval job. The service checks them too, but only when the job runs, and then the jobs before it have run.
/// </summary>
internal static class ApprovalConfig
{
    private const long TenYearsMs = 3650L * 24 * 60 * 60 * 1000;

    private const string Principals = "user:NAME, group:NAME or service:NAME";

    private static readonly string[] Channels = ["slack", "email", "webhook", "in-app", "teams", "discord"];

    private static readonly string[] PrincipalKinds = ["user:", "group:", "service:"];

    /// <summary>What the value of a field must be, and whether it is. The value has the right type.</summary>
    private static readonly Dictionary<string, (string Rule, Func<JsonElement, bool> IsValid)> Rules = new(StringComparer.Ordinal)
    {
        ["title"] = ("a single line of 1 to 200 characters", title => IsLine(title.GetString()!)),
        ["timeoutMs"] = ("between 0 and ten years, in milliseconds", timeout => timeout.GetDecimal() is >= 0 and <= TenYearsMs),
        ["requireMinApprovers"] = ("between 1 and 500", IsCount),
        ["requireMinRejections"] = ("between 1 and 500", IsCount),
        ["approvers"] = ($"a list of {Principals}", HasOnlyPrincipals),
        ["stages"] = ($"a list of stages whose rules specify {Principals} in 'from'", HasOnlyPrincipals),
        ["escalation"] = ($"a list of levels that specify {Principals} in 'to'", HasOnlyPrincipals),
        ["notifyUsers"] = ("a list of email addresses", users => users.EnumerateArray().All(user => user.GetString()?.Trim('@').Contains('@') == true)),
        ["notifyChannels"] = ($"a list of {string.Join(", ", Channels)}", channels => channels.EnumerateArray().All(channel => Channels.Contains(channel.GetString(), StringComparer.Ordinal))),
        ["initiator"] = ("user:NAME", initiator => IsPrincipal(initiator.GetString()!, "user:")),
        ["alsoStartedBy"] = ("a list of at most ten user:NAME", IsStarterList),
        ["validForMs"] = ("at least 1 millisecond", time => time.GetDecimal() >= 1),
        ["notBefore"] = ("a time with an offset, such as 2026-01-31T22:00:00+01:00", time => HasOffset(time.GetDateTime())),
        ["waitsForMs"] = ("at least 1 millisecond", time => time.GetDecimal() >= 1),
        ["context"] = ("an object", IsObject),
        ["autoApprove"] = ("an object with a condition, such as {\"path\": \"/environment\", \"op\": \"eq\", \"value\": \"staging\"}", IsObject),
    };

    public static IEnumerable<string> FindErrors(JsonElement config)
    {
        if (config.ValueKind != JsonValueKind.Object)
            return ["An approval job requires a 'config' object with at least a 'title'."];
        var errors = config.EnumerateObject()
            .Where(field => field.Name != ContextReferences.Field)
            .Select(ErrorOf)
            .OfType<string>()
            .ToList();
        if (!Has(config, "title"))
            errors.Insert(0, "'title' is required.");
        if (IsEscalating(config) && !Has(config, "escalation"))
            errors.Add("'escalation' is required when 'timeoutAction' is escalate.");
        if (Has(config, "stages") && (Has(config, "approvers") || Has(config, "requireMinApprovers")))
            errors.Add("'stages' cannot be combined with 'approvers' or 'requireMinApprovers'.");
        return errors;
    }

    /// <returns>What is wrong with one field; null when nothing is.</returns>
    private static string? ErrorOf(JsonProperty field)
    {
        if (ClientJson.Default.CreateApproval.Properties.FirstOrDefault(property => property.Name == field.Name) is not { } known)
            return $"'{field.Name}' is not a known field.";
        if (field.Value.ValueKind == JsonValueKind.Null)
            return null;
        try
        {
            field.Value.Deserialize(ClientJson.Default.GetTypeInfo(known.PropertyType)!);
        }
        catch (JsonException)
        {
            return $"'{field.Name}' must be {(Rules.TryGetValue(field.Name, out var expected) ? expected.Rule : Describe(known.PropertyType))}.";
        }

        return Rules.TryGetValue(field.Name, out var rule) && !rule.IsValid(field.Value) ? $"'{field.Name}' must be {rule.Rule}." : null;
    }

    private static string Describe(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        { IsEnum: true } choice => "one of " + string.Join(", ", Enum.GetNames(choice).Select(name => name.ToLowerInvariant())),
        var plain when plain == typeof(string) => "a string",
        var plain when plain == typeof(bool) => "true or false",
        _ => "in the format that POST /api/approvals accepts",
    };

    /// <summary>Whether a field has a value. The service takes null for an absent field.</summary>
    private static bool Has(JsonElement config, string field) => config.TryGetProperty(field, out var value) && value.ValueKind != JsonValueKind.Null;

    private static bool IsEscalating(JsonElement config) =>
        config.TryGetProperty("timeoutAction", out var action) && action.ValueKind == JsonValueKind.String && action.ValueEquals("escalate");

    private static bool IsLine(string text) => text.Length <= 200 && !string.IsNullOrWhiteSpace(text) && !text.Any(char.IsControl);

    private static bool HasOffset(DateTime time) => time.Kind != DateTimeKind.Unspecified;

    private static bool IsCount(JsonElement number) => number.GetDecimal() is >= 1 and <= 500;

    private static bool IsStarterList(JsonElement names) =>
        names.GetArrayLength() <= 10 && names.EnumerateArray().All(name => IsPrincipal(name.GetString() ?? "", "user:"));

    private static bool IsObject(JsonElement value) => value.ValueKind == JsonValueKind.Object;

    /// <summary>In approvers, stages and escalation every text that stands in a list is a principal, except in a condition.</summary>
    private static bool HasOnlyPrincipals(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => value.EnumerateArray().All(item => item.ValueKind == JsonValueKind.String ? IsPrincipal(item.GetString()!) : HasOnlyPrincipals(item)),
        JsonValueKind.Object => value.EnumerateObject().All(member => member.NameEquals("when") || HasOnlyPrincipals(member.Value)),
        _ => true,
    };

    private static bool IsPrincipal(string text) => PrincipalKinds.Any(kind => IsPrincipal(text, kind));

    private static bool IsPrincipal(string text, string kind) => text.Length > kind.Length && text.StartsWith(kind, StringComparison.OrdinalIgnoreCase);
}
