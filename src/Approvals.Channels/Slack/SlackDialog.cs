using System.Text.Json.Nodes;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Facts.Naming;
using Approvals.Facts.Notices;

namespace Approvals.Channels.Slack;

/// <summary>The dialogs that cast every vote from Slack.</summary>
internal static class SlackDialog
{
    public const string Approve = "approve";
    public const string Reject = "reject";
    public const string Block = "words";
    public const string Field = "words";
    private const int MaxRemark = 3000;
    private const int MaxSection = 2900;
    private const int MaxBlocks = 100;

    private const string NewInformation =
        "Your vote hasn't been recorded, because there is new information. Read it, check your answers, and click Approve again.";

    public static JsonObject ForRejection(SlackQuestion question, Approval approval) =>
        Modal(Verdict.Reject, question, [TitleOf(approval), Remark("Reason", isRequired: true, text: null)]);

    /// <param name="interaction">A click, or the submission of an outdated dialog, whose answers are kept.</param>
    /// <returns>Null if a dialog cannot show everything.</returns>
    public static JsonObject? ForApproval(
        SlackInteraction interaction, Approval approval, IReadOnlyList<RequestNotice> notices, Hold? hold, string progress)
    {
        var form = new VoteForm(approval);
        var outdated = interaction as SlackInteraction.ViewSubmission;
        List<JsonNode> blocks =
        [
            TitleOf(approval),
            new JsonObject { ["type"] = "context", ["elements"] = new JsonArray(Plain(SlackText.Of(progress, MaxSection))) },
            .. notices.SelectMany(notice => SlackText.Split(TextOf(notice), MaxSection)).Select(Section),
            .. SlackInputs.Blocks(approval.Request.Inputs, form, outdated?.Typed),
            Remark("Comment", approval.Request.RequireComment, outdated?.Text),
        ];
        if (NoticeKeys.HasHoldChanged(interaction.Question.SeenNotices, approval, hold))
            blocks.Insert(0, Section("⚠️ The hold that you saw no longer applies."));
        if (outdated is not null)
            blocks.InsertRange(0, [Section(NewInformation), new JsonObject { ["type"] = "divider" }]);
        var shown = interaction.Question with { FixedInputs = form.Fixed?.Text, SeenNotices = NoticeKeys.Of(approval, notices, hold) };
        return blocks.Count <= MaxBlocks && SlackInputs.Fit(form) ? Modal(Verdict.Approve, shown, blocks) : null;
    }

    /// <summary>True if a notice, the hold, an earlier answer or a fixed value has changed since the dialog was written.</summary>
    public static bool IsOutdated(SlackQuestion shown, Approval approval, IReadOnlyList<RequestNotice> notices, Hold? hold) =>
        NoticeKeys.IsOutdated(shown.SeenNotices, approval, notices, hold)
        || shown.FixedInputs != new VoteForm(approval).Fixed?.Text;

    public static JsonObject Plain(string text) => new() { ["type"] = "plain_text", ["emoji"] = false, ["text"] = text };

    private static string TextOf(RequestNotice notice) =>
        (notice.IsWarning ? "⚠️ " : "") + notice.Text(at => LocalTime.Text(at, NamedTimeZone.Utc));

    private static JsonObject Modal(Verdict verdict, SlackQuestion question, List<JsonNode> blocks) => new()
    {
        ["type"] = "modal",
        ["callback_id"] = verdict == Verdict.Reject ? Reject : Approve,
        ["private_metadata"] = question.ToMetadata(),
        ["title"] = Plain(LabelOf(verdict)),
        ["submit"] = Plain(LabelOf(verdict)),
        ["close"] = Plain("Cancel"),
        ["blocks"] = new JsonArray([.. blocks]),
    };

    private static string LabelOf(Verdict verdict) => verdict == Verdict.Reject ? "Reject" : "Approve";

    private static JsonObject TitleOf(Approval approval) => Section(SlackText.Of(RequestName.Of(approval).Line, MaxSection));

    private static JsonObject Section(string escaped) => new() { ["type"] = "section", ["text"] = Plain(escaped) };

    private static JsonObject Remark(string label, bool isRequired, string? text)
    {
        var field = new JsonObject { ["type"] = "plain_text_input", ["action_id"] = Field, ["multiline"] = true };
        field["max_length"] = MaxRemark;
        if (isRequired)
            field["min_length"] = 1;
        if (!string.IsNullOrEmpty(text))
            field["initial_value"] = text;
        return new()
        {
            ["type"] = "input",
            ["block_id"] = Block,
            ["optional"] = !isRequired,
            ["label"] = Plain(label),
            ["element"] = field,
        };
    }
}
