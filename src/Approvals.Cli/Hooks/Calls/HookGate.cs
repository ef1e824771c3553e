using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Mcp.Tools;
using Approvals.Domain.Json;

namespace Approvals.Cli.Hooks.Calls;

/// <summary>
/// Asks people about a tool call for which an agent has started a hook. Whatever goes wrong, the call is refused. A question lives as long as its hook waits, and people see this deadline, so
/// that nobody decides about a call that was given up.
/// </summary>
/// <param name="agent">One of <see cref="HookFormat.Names"/>; the questions have it as their workflow.</param>
internal sealed class HookGate(string agent, HookFormat format, IApprovalApi api, HookOptions options, TimeProvider time)
{
    // Released versions store this reason and compare it, so its wording must not change.
    private const string HookEnded = "The agent no longer waits for an answer.";
    private const string TimeIsOver = "Nobody decided while the agent waited.";

    /// <summary>An agent that ends a hook waits only for some seconds.</summary>
    private static readonly TimeSpan LongestWithdrawal = TimeSpan.FromSeconds(4);

    /// <summary>How long the service may take to end a question by itself when the time is over. After that it is withdrawn.</summary>
    private static readonly TimeSpan Lateness = TimeSpan.FromSeconds(1);

    /// <summary>How long the service may take for all of that. An agent that gives a hook up runs the tool.</summary>
    private static readonly TimeSpan Reserve = TimeSpan.FromSeconds(3);

    /// <param name="report">Called with a line for the user when people are asked.</param>
    /// <exception cref="OperationCanceledException">The agent has ended the hook. The question was withdrawn.</exception>
    public async Task<HookReply> AnswerAsync(JsonElement input, Action<string>? report, CancellationToken cancellationToken)
    {
        HookCall? call;
        try
        {
            call = format.Read(input);
        }
        catch (FormatException unknown)
        {
            return RefuseOther(input) ?? Unreadable(format, unknown.Message);
        }

        if (options.SkipsReadOnly && call is not null && format.IsReadOnly(call))
            return format.Skip;
        if (call is not null)
            return format.Write(call, await AskInTimeAsync(call, report, cancellationToken).ConfigureAwait(false));
        return input.ValueKind == JsonValueKind.Object && input.EnumerateObject().Any() ? RefuseOther(input) ?? HookReply.Nothing : Unreadable(format, "The hook input is empty.");
    }

    /// <summary>Refuses the call of another agent as that one reads it; null if the input is none.</summary>
    private HookReply? RefuseOther(JsonElement input) =>
        HookFormat.FindOther(format, input) is { } other ? Unreadable(HookFormat.Find(other)!, $"The hook was called by {other}, but is configured for {agent}.") : null;

    private static HookReply Unreadable(HookFormat reader, string why) => reader.Fail($"{why} The tool call was denied because approval could not be requested.");

    private static string KeyOf(HookCall call, JsonObject body) =>
        "hook-" + HashOf(new JsonObject { ["body"] = body.DeepClone(), ["session"] = call.Session, ["id"] = call.Id });

    private static string HashOf(JsonNode value) => CanonicalJson.Hash(JsonSerializer.SerializeToElement(value, ToolJson.Options));

    private static Guid IdOf(JsonElement approval) => approval.GetProperty("id").GetGuid();

    private static string StatusOf(JsonElement approval) => approval.GetProperty("status").GetString()!;

    private static string? DecisionText(JsonElement decided, string name) =>
        decided.GetProperty("decision").TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    /// <summary>The reasons and comments of the votes with this verdict, as a sentence for the model. Null if there are none.</summary>
    private static string? CommentsOf(JsonElement decided, string verdict, string? except)
    {
        var texts = decided.GetProperty("votes").EnumerateArray().Where(vote => vote.GetProperty("verdict").ValueEquals(verdict))
            .SelectMany(vote => vote.EnumerateObject()).Where(member => member.Name is "reason" or "comment" && member.Value.ValueKind == JsonValueKind.String)
            .Select(member => member.Value.GetString()).Where(text => !string.IsNullOrWhiteSpace(text) && text != except).Distinct(StringComparer.Ordinal).ToList();
        return texts.Count > 0 ? $"Approver's comment: {string.Join('\n', texts)}" : null;
    }

    private static HookAnswer Away(string detail) =>
        new(HookVerdict.Refuse, $"The tool call was denied because the Approvals server is unavailable. Try again when the server is back. ({detail})");

    private async Task<HookAnswer> AskInTimeAsync(HookCall call, Action<string>? report, CancellationToken cancellationToken)
    {
        try
        {
            // Not cancelled here, because the question is withdrawn first.
            return await AskAsync(call, report, cancellationToken).WaitAsync(options.Wait + Reserve, time, CancellationToken.None).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return Away("Timed out waiting for a response.");
        }
    }

    private async Task<HookAnswer> AskAsync(HookCall call, Action<string>? report, CancellationToken cancellationToken)
    {
        try
        {
            var body = BodyOf(call);
            // Not by the machine's clock: after a step of it the hook would wait longer than its agent, which then runs the tool.
            var began = time.GetTimestamp();
            while (true)
            {
                // In whole seconds, so that a call that is made again has the same key.
                body["waitsForMs"] = 1000 * (long)Math.Max(1, Math.Ceiling((options.Wait - time.GetElapsedTime(began)).TotalSeconds));
                var (approval, wasDecided) = await DecideAsync(body, KeyOf(call, body), began, report, cancellationToken).ConfigureAwait(false);
                var isLate = StatusOf(approval) == "rejected" && DecisionText(approval, "cause") == "timeout";
                var isUndecided = isLate || (StatusOf(approval) == "cancelled" && DecisionText(approval, "reason") is HookEnded or TimeIsOver);
                // An id belongs to one call, which finds its answer again. Without one the next equal call must not find it, because an approval is for one call.
                var isTold = call.Id is null || isUndecided ? !await api.CollectAsync(IdOf(approval), cancellationToken).ConfigureAwait(false) : false;
                if (isUndecided && ((isLate && !wasDecided) || time.GetElapsedTime(began) >= options.Wait))
                    return Late(call);
                // What ended with another hook for the same call, or was told before, is asked anew. So is what people decided about an earlier call, whose hook was killed.
                if (!isUndecided && !(call.Id is null && wasDecided) && !(isTold && StatusOf(approval) == "approved"))
                    return Judge(approval, body);
            }
        }
        catch (RefusedException refused)
        {
            return refused.Code == "unavailable"
                ? Away(refused.Message)
                : new HookAnswer(HookVerdict.Refuse, $"The tool call was denied because approval could not be requested: {refused.Message} ({refused.Code})");
        }
        catch (FormatException)
        {
            return new HookAnswer(HookVerdict.Refuse, "The tool call was denied because approval could not be requested: its arguments contain a string or number that cannot be represented in canonical JSON.");
        }
    }

    /// <returns>A decided approval, and whether it was decided before this hook asked. One that is still pending after the time is withdrawn.</returns>
    private async Task<(JsonElement Approval, bool WasDecided)> DecideAsync(JsonObject body, string key, long began, Action<string>? report, CancellationToken cancellationToken)
    {
        // It is not cancelled with the hook, because only its answer tells what to withdraw.
        var asking = api.AskAsync(body, key, contextHash: null, CancellationToken.None);
        try
        {
            var approval = await asking.WaitAsync(cancellationToken).ConfigureAwait(false);
            var wasDecided = StatusOf(approval) != "pending" && DecisionText(approval, "cause") is not ("auto" or "allowance");
            if (StatusOf(approval) == "pending")
                report?.Invoke($"Waiting for approval: {api.PageOf(IdOf(approval))}");
            while (StatusOf(approval) == "pending")
            {
                // A node that restarts answers at once that it is still pending.
                cancellationToken.ThrowIfCancellationRequested();
                var left = options.Wait + Lateness - time.GetElapsedTime(began);
                approval = left > TimeSpan.Zero
                    ? await api.WaitAsync(IdOf(approval), left, cancellationToken).ConfigureAwait(false)
                    : await WithdrawAsync(IdOf(approval), TimeIsOver, cancellationToken).ConfigureAwait(false);
            }

            return (approval, wasDecided);
        }
        catch (OperationCanceledException)
        {
            await GiveUpAsync(asking).ConfigureAwait(false);
            throw;
        }
    }

    private async Task GiveUpAsync(Task<JsonElement> asking)
    {
        using var limit = new CancellationTokenSource(LongestWithdrawal, time);
        try
        {
            await WithdrawAsync(IdOf(await asking.WaitAsync(limit.Token).ConfigureAwait(false)), HookEnded, limit.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is RefusedException or OperationCanceledException)
        {
            // The service does not answer. The deadline of the question ends it.
        }
    }

    /// <returns>The approval, which may have been decided at this moment.</returns>
    private async Task<JsonElement> WithdrawAsync(Guid id, string reason, CancellationToken cancellationToken)
    {
        try
        {
            return await api.CancelAsync(id, reason, cancellationToken).ConfigureAwait(false);
        }
        catch (RefusedException late) when (late.Code == "already-decided")
        {
            return await api.GetAsync(id, cancellationToken).ConfigureAwait(false);
        }
    }

    private JsonObject BodyOf(HookCall call)
    {
        var arguments = call.Arguments.ValueKind == JsonValueKind.Object
            ? call.Arguments.EnumerateObject().ToDictionary(member => member.Name, member => member.Value, StringComparer.Ordinal)
            : new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["input"] = call.Arguments };
        var tool = new ToolCall { Name = call.Tool, Arguments = arguments };
        var context = tool.AddTo([]);
        if (call.Server is not null)
            context["server"] = call.Server;
        if (!string.IsNullOrWhiteSpace(call.Folder))
            context["folder"] = call.Folder;
        if (call.Sandbox is { } sandbox)
            context["sandbox"] = sandbox;
        var body = new JsonObject { ["title"] = CallTitle.Of(tool), ["workflowId"] = agent, ["context"] = context, ["timeoutAction"] = "reject" };
        if (options.Policy is not null)
            body["policy"] = options.Policy;
        if (options.Approvers.Count > 0)
            body["approvers"] = new JsonArray([.. options.Approvers.Select(name => JsonValue.Create(name))]);
        return body;
    }

    private HookAnswer Late(HookCall call) => options.WhenLate == HookVerdict.AskThere && format.CanAskThere(call)
        ? new HookAnswer(HookVerdict.AskThere, "The approval request timed out in the inbox.")
        : new HookAnswer(HookVerdict.Refuse, "The tool call was denied because the approval request timed out. Ask the user before you try again.");

    private HookAnswer Judge(JsonElement approval, JsonObject body)
    {
        var page = api.PageOf(IdOf(approval));
        if (StatusOf(approval) == "approved")
        {
            var comment = CommentsOf(approval, "approve", except: null);
            return approval.GetProperty("contextHash").ValueEquals("sha256:" + HashOf(body["context"]!))
                ? new HookAnswer(HookVerdict.Allow, $"Approved: {page} {comment}".TrimEnd()) { Comment = comment }
                : new HookAnswer(HookVerdict.Refuse, $"The tool call was denied because {page} is for a different call.");
        }

        var given = DecisionText(approval, "reason");
        var reason = (given is null ? "" : $" Reason: {given}") + (CommentsOf(approval, "reject", except: given) is { } comments ? $" {comments}" : "");
        return new HookAnswer(HookVerdict.Refuse, $"The tool call was denied because the request was {StatusOf(approval)}.{reason} ({page}) Do not retry unless the user asks you to.");
    }
}
