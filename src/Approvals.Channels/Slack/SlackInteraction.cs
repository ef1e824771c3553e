using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Common.Text;
using Approvals.Domain.Inputs;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Slack;

/// <summary>An interaction payload of Slack: a person pressed a button or submitted a dialog of this app.</summary>
/// <param name="PayloadId">Identifies the payload. It is the same when Slack, or an attacker who recorded the call, sends the payload again.</param>
/// <param name="User">Slack's id of the person.</param>
/// <param name="Question">The question that the person answers.</param>
public abstract record SlackInteraction(string PayloadId, string User, Verdict Verdict, SlackQuestion Question)
{
    /// <inheritdoc cref="SlackQuestion.ResponseUrl"/>
    public Uri? ResponseUrl => Question.ResponseUrl;

    /// <summary>A person pressed a button in a message of this app.</summary>
    public sealed record BlockAction(string PayloadId, string User, Verdict Verdict, SlackQuestion Question) : SlackInteraction(PayloadId, User, Verdict, Question)
    {
        /// <summary>Slack's trigger id, with which a dialog can be opened within 3 seconds.</summary>
        public required string Trigger { get; init; }
    }

    /// <summary>A person submitted a dialog of this app.</summary>
    public sealed record ViewSubmission(string PayloadId, string User, Verdict Verdict, SlackQuestion Question) : SlackInteraction(PayloadId, User, Verdict, Question)
    {
        /// <summary>The reason of a rejection or the comment of an approval; empty if there is none.</summary>
        public required string Text { get; init; }

        /// <summary>What the person filled in for the request, by the ids of <see cref="SlackInputs"/>.</summary>
        public IReadOnlyDictionary<string, string> Typed { get; init; } = new Dictionary<string, string>();

        /// <summary>
        /// The answer with which Slack keeps the dialog open and shows at each field why its value cannot be accepted; null when all can.
        /// </summary>
        /// <param name="request">Null when it could not be read in time. Then its fields are judged with the vote.</param>
        public JsonObject? ErrorAnswer(ApprovalRequest? request)
        {
            var errors = new JsonObject();
            if (ErrorInText(request) is { } error)
                errors[SlackDialog.Block] = error;
            if (Verdict == Verdict.Approve && request is not null)
            {
                var wrong = InputValidator.Validate(request.Inputs, SlackInputs.Read(request, this), complete: true);
                foreach (var (number, input) in request.Inputs.Index())
                {
                    var block = SlackInputs.BlockOf(number);
                    if (wrong.TryGetValue("inputs." + input.Name, out var messages))
                        errors[block] = messages[0];
                }
            }

            return errors.Count == 0 ? null : new JsonObject { ["response_action"] = "errors", ["errors"] = errors };
        }

        private string? ErrorInText(ApprovalRequest? request) => (Verdict, HiddenCharacters.HasVisible(Text)) switch
        {
            (Verdict.Approve, false) => request?.RequireComment == true ? "This request requires a comment." : null,
            _ => TextRules.ErrorInRemark(Text, Verdict == Verdict.Reject),
        };
    }

    /// <returns>Null for payloads that need no work: links, closed dialogs and everything that this app did not create.</returns>
    /// <exception cref="JsonException">The text is not a payload.</exception>
    public static SlackInteraction? Parse(string payload)
    {
        var root = JsonNode.Parse(payload, documentOptions: new JsonDocumentOptions { MaxDepth = 32 }) as JsonObject ?? throw new JsonException("The payload is not a JSON object.");
        return TextAt(root, "type") switch
        {
            "block_actions" => BlockActionOf(root),
            "view_submission" => ViewSubmissionOf(root),
            _ => null,
        };
    }

    private static BlockAction? BlockActionOf(JsonObject root)
    {
        var action = (root["actions"] as JsonArray)?.FirstOrDefault() as JsonObject;
        if (TextAt(action, "action_id") is not { } name || VerdictOf(name) is not { } verdict || TextAt(action, "value")?.Split('.') is not [var id, var revision])
            return null;
        var channel = TextAt(root["channel"], "id") ?? TextAt(root["container"], "channel_id");
        var ts = TextAt(root["container"], "message_ts") ?? TextAt(root["message"], "ts");
        if (channel is null || ts is null || TextAt(root["user"], "id") is not { } user || TextAt(root, "trigger_id") is not { } trigger)
            return null;
        if (!Guid.TryParseExact(id, "D", out var approval)
            || !int.TryParse(revision, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            return null;
        var question = new SlackQuestion(approval, number, new SlackReference(channel, ts))
        {
            ResponseUrl = SlackQuestion.ParseUrl(TextAt(root, "response_url")),
        };
        return new BlockAction(trigger, user, verdict, question) { Trigger = trigger };
    }

    private static ViewSubmission? ViewSubmissionOf(JsonObject root)
    {
        var view = root["view"] as JsonObject;
        if (TextAt(view, "callback_id") is not { } name || VerdictOf(name) is not { } verdict || SlackQuestion.Parse(TextAt(view, "private_metadata")) is not { } question)
            return null;
        var values = view!["state"]?["values"] as JsonObject;
        var text = TextAt((values?[SlackDialog.Block] as JsonObject)?[SlackDialog.Field], "value") ?? "";
        if (TextAt(root["user"], "id") is not { } user || TextAt(view, "id") is not { } dialog)
            return null;
        return new ViewSubmission(TextAt(root, "trigger_id") ?? dialog, user, verdict, question) { Text = text, Typed = SlackInputs.Typed(values) };
    }

    private static Verdict? VerdictOf(string name) => name switch
    {
        SlackDialog.Approve => Verdict.Approve,
        SlackDialog.Reject => Verdict.Reject,
        _ => null,
    };

    private static string? TextAt(JsonNode? node, string name) =>
        (node as JsonObject)?[name] is JsonValue value && value.TryGetValue(out string? text) ? text : null;
}
