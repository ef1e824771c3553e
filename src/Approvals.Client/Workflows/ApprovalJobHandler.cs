using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client.Workflows;

/// <summary>
/// Creates an approval and waits for its decision. The job succeeds when the request is approved and fails otherwise. The create request carries the
/// idempotency key of the job, so a process that is started again finds the same approval and continues to wait. An approval that has expired is asked for
/// anew. When the run is cancelled, the approval stays pending.
/// </summary>
/// <param name="client">The client that creates the approval.</param>
public sealed partial class ApprovalJobHandler(ApprovalsClient client) : IJobHandler, IRevocableJobHandler
{
    /// <summary>Checks the settings of the job as far as this is possible without the service.</summary>
    /// <param name="job">The job; its <see cref="Job.Config"/> is the body of the create request, with the fields of <see cref="CreateApproval"/>.</param>
    /// <returns>A sentence for each field that is wrong.</returns>
    public IEnumerable<string> Validate(Job job) => ApprovalConfig.FindErrors(job.Config);

    /// <summary>An approval that has expired does not let further jobs run.</summary>
    /// <param name="result">What <see cref="RunAsync"/> returned when the request was approved.</param>
    public bool StillCounts(JobResult result) => !(ApprovalOutput.Of(result).ValidUntil <= TimeProvider.System.GetUtcNow());

    /// <summary>Creates the approval of the job, or finds the one that an earlier process created, and waits for its decision.</summary>
    /// <param name="run">The job; see <see cref="Validate"/>.</param>
    /// <param name="cancellationToken">Ends the wait; the approval stays pending.</param>
    /// <returns>Success or failure, with an <see cref="ApprovalOutput"/>.</returns>
    /// <exception cref="ApprovalsException">The service refuses the request.</exception>
    public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
    {
        var config = run.Job.Config.Deserialize(ClientJson.Default.CreateApproval) ?? throw new JsonException("An approval job requires 'config'.");
        var request = config with { WorkflowId = config.WorkflowId ?? run.WorkflowId, JobId = config.JobId ?? run.Job.Id };
        var approval = await DecideAsync(request, run, cancellationToken).ConfigureAwait(false);
        var output = JsonSerializer.SerializeToElement(ApprovalOutput.From(approval), WorkflowJson.Default.ApprovalOutput);
        return approval.Status == ApprovalStatus.Approved ? JobResult.Success(output) : JobResult.Failure(ReasonOf(approval), output);
    }

    async Task<JobResult?> IRevocableJobHandler.FindRevocationAsync(JobResult result, Action<string> report, CancellationToken cancellationToken)
    {
        var approval = await RetryAsync(() => client.GetAsync(ApprovalOutput.Of(result).ApprovalId, cancellationToken), report, cancellationToken).ConfigureAwait(false);
        return approval.Revoked is { } revoked ? JobResult.Failure($"The approval was revoked by {revoked.By}{(revoked.Reason is { } reason ? $": {reason}" : ".")}", result.Output) : null;
    }

    private async Task<Approval> DecideAsync(CreateApproval request, JobRun run, CancellationToken cancellationToken)
    {
        while (true)
        {
            var approval = await RetryAsync(() => client.CreateAsync(request, run.IdempotencyKey, cancellationToken), run.Report, cancellationToken).ConfigureAwait(false);
            if (approval.Status != ApprovalStatus.Pending)
                return approval;
            var approvers = approval.Progress?.WaitingOn is { Count: > 0 } names ? string.Join(", ", names) : "any approver";
            run.Report($"approval {approval.Id} is waiting for {approvers}: {client.PageOf(approval.Id)}");
            try
            {
                return await client.WaitForDecisionAsync(approval.Id, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException late) when (late.Code == ErrorCodes.Expired)
            {
                // The next create asks again if the approval has expired, and fails if it was revoked.
                if (!late.Message.Contains(ErrorCodes.Revoked, StringComparison.Ordinal))
                    run.Report($"approval {approval.Id} has expired; creating a new request");
            }
        }
    }

    /// <summary>Goes on while the service does not answer, because the wait for the decision survives an outage too.</summary>
    private static async Task<Approval> RetryAsync(Func<Task<Approval>> call, Action<string> report, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await call().ConfigureAwait(false);
            }
            catch (ApprovalsException unanswered) when (Exchange.CanRetry(unanswered))
            {
                report($"retrying: {unanswered.Message}");
                await Task.Delay(unanswered.RetryAfter ?? TimeSpan.FromSeconds(1), cancellationToken).ConfigureAwait(false);
            }
        }
    }

    private static string ReasonOf(Approval decided)
    {
        var reason = decided.Decision?.SupersededBy is { } newer ? $"superseded by approval {newer}." : decided.Decision?.Reason;
        return $"The request was {decided.Status.ToString().ToLowerInvariant()} ({decided.Decision?.Cause}){(reason is { Length: > 0 } ? $": {reason}" : ".")}";
    }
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
        ["validForMs"] = ("at least 1 millisecond", time => time.GetDecimal() >= 1),
        ["waitsForMs"] = ("at least 1 millisecond", time => time.GetDecimal() >= 1),
        ["context"] = ("an object", IsObject),
        ["autoApprove"] = ("an object with a condition, such as {\"path\": \"/environment\", \"op\": \"eq\", \"value\": \"staging\"}", IsObject),
    };

    public static IEnumerable<string> FindErrors(JsonElement config)
    {
        if (config.ValueKind != JsonValueKind.Object)
            return ["An approval job requires a 'config' object with at least a 'title'."];
        var errors = config.EnumerateObject().Select(ErrorOf).OfType<string>().ToList();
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

    private static bool IsCount(JsonElement number) => number.GetDecimal() is >= 1 and <= 500;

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
