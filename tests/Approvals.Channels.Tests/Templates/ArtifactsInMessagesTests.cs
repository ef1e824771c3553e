using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Discord;
using Approvals.Channels.Slack;
using Approvals.Channels.Teams;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Discord;
using Approvals.Channels.Tests.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

/// <summary>Messages include artifacts verbatim, and offer Approve only if they include all of them.</summary>
public sealed class ArtifactsInMessagesTests
{
    private static readonly string[] Channels = ["slack", "email text", "email html", "teams", "discord"];
    private static readonly string LongSql = string.Concat(Enumerable.Range(0, 2_000).Select(number => $"SELECT \"{number}\" FROM orders;\n")) + "DROP TABLE customers;";

    public static TheoryData<string, string> Cases => Combine(DisplayCase.All.Select(item => item.Name));

    public static TheoryData<string> EveryChannel => [.. Channels];

    public static TheoryData<string, string> AwkwardCharacters => Combine(["<&>", "\"\\", "```*_", "日本語", "😀", "\u202e\u202d", "\n", " "]);

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_message_shows_what_will_run(string channel, string name)
    {
        var item = DisplayCase.Named(name);
        var highlights = item.Highlights?.EnumerateArray().Select(pair => new Highlight { Before = pair.GetProperty("before").GetString(), After = pair.GetProperty("after").GetString() });
        var text = await ReadAsync(channel, About(item.Context.GetRawText(), [.. highlights ?? []]));
        item.Shows.ShouldAllBe(shown => text.Contains(shown, StringComparison.Ordinal), text);
        item.Never.ShouldAllBe(hidden => !text.Contains(hidden, StringComparison.Ordinal), text);
        text.ShouldNotContain("Too long");
        OffersApprove(text).ShouldBe(channel is not ("teams" or "discord"));
    }

    [Theory]
    [MemberData(nameof(EveryChannel))]
    public async Task An_artifact_that_does_not_fit_is_counted_and_replaces_Approve_with_Review(string channel)
    {
        var text = await ReadAsync(channel, About(JsonSerializer.Serialize(new { sql = LongSql, command = "reboot" })));
        text.ShouldContain("Contains 1 DROP statement");
        text.ShouldContain("reboot", customMessage: "a long artifact does not push out a short one");
        var missing = int.Parse(Regex.Match(text, "Too long for this message: (?<count>[0-9,]+) characters", RegexOptions.None, Timeout.InfiniteTimeSpan).Groups["count"].Value,
            System.Globalization.NumberStyles.AllowThousands, System.Globalization.CultureInfo.InvariantCulture);
        text.ShouldContain(LongSql[..^missing].TrimEnd().Split('\n')[^1]);
        text.ShouldNotContain(LongSql[^missing..].Split('\n')[0]);
        text.ShouldContain("Review", Case.Sensitive);
        OffersApprove(text).ShouldBeFalse();
        text.Contains("Reject", StringComparison.Ordinal).ShouldBe(channel is not ("teams" or "discord"));
    }

    [Theory]
    [InlineData("slack")]
    [InlineData("email text")]
    [InlineData("email html")]
    public async Task An_operator_can_keep_Approve_in_truncated_messages(string channel)
    {
        var text = await ReadAsync(channel, About(JsonSerializer.Serialize(new { sql = LongSql })), approveWhenTruncated: true);
        text.ShouldContain("Too long for this message");
        OffersApprove(text).ShouldBeTrue();
    }

    [Theory]
    [MemberData(nameof(AwkwardCharacters))]
    public async Task Many_large_artifacts_stay_within_the_limits_of_the_receiver(string channel, string characters)
    {
        var content = string.Concat(Enumerable.Repeat(characters, 20_000));
        foreach (var count in new[] { 1, 60 })
        {
            var context = Enumerable.Range(0, count).ToDictionary(number => characters + number, _ => new { command = content[..(content.Length / count / 2 * 2)] });
            var text = await ReadAsync(channel, About(JsonSerializer.Serialize(context)));
            text.ShouldContain("Too long for this message");
            OffersApprove(text).ShouldBeFalse();
        }
    }

    [Theory]
    [MemberData(nameof(EveryChannel))]
    public async Task Credentials_are_masked_in_the_title_the_description_and_the_context(string channel)
    {
        const string Url = "postgres://app:Tr0ub4dor@db";
        var request = Messages.Request with { Title = Url, Description = Url, Context = new RawJson($$"""{"url":"{{Url}}","command":"psql {{Url}}"}""") };
        var text = await ReadAsync(channel, Messages.About(Messages.Pending(request)));
        text.ShouldNotContain("Tr0ub4dor");
        text.ShouldContain("psql postgres://app:[masked secret 1]@db");
    }

    [Theory]
    [InlineData("""{"build":4711}""", true)]
    [InlineData("""{"command":"reboot"}""", true)]
    [InlineData("""{"command":"npm test\ngit push --force"}""", false)]
    public void A_custom_Slack_template_keeps_Approve_only_if_it_shows_the_artifacts(string context, bool keepsApprove)
    {
        using var directory = new TemporaryDirectory();
        directory.Write("slack/approval-requested.json.hbs", """
            { "text": "Request", "blocks": [
              {{#each approval.facts}}{ "type": "section", "text": { "type": "plain_text", "text": "{{name}}: {{value}}" } },{{/each}}
              { "type": "actions", "elements": [ { "type": "button", "action_id": "approve", "value": "a", "text": { "type": "plain_text", "text": "Approve" } } ] } ] }
            """);
        var text = ReadSlack(About(context), approveWhenTruncated: false, directory.Path);
        (OffersApprove(text), text.Contains("Review", StringComparison.Ordinal)).ShouldBe((keepsApprove, !keepsApprove));
    }

    private static TheoryData<string, string> Combine(IEnumerable<string> values)
    {
        var cases = new TheoryData<string, string>();
        foreach (var (channel, value) in values.SelectMany(value => Channels.Select(channel => (channel, value))))
            cases.Add(channel, value);
        return cases;
    }

    private static bool OffersApprove(string text) => text.Split('\n').Any(line => line.Trim() is "approve" or "Approve…" || line.StartsWith("Approve: ", StringComparison.Ordinal));

    private static OutgoingMessage About(string context, params Highlight[] highlights) =>
        Messages.About(Messages.Pending(Messages.Request with { Context = new RawJson(context), Highlights = highlights }));

    private static TemplateStore Store(string? directory = null) => new(directory, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    /// <summary>Writes the message as its channel does, checks the receiver's limits, and returns the text that a person reads.</summary>
    private static async Task<string> ReadAsync(string channel, OutgoingMessage message, bool approveWhenTruncated = false)
    {
        if (channel == "slack")
            return ReadSlack(message, approveWhenTruncated);
        if (channel is "email text" or "email html")
        {
            var model = MessageModel.Of(message, Messages.Links.Approval, new ConfirmLinks(Messages.Page + "/r/a", Messages.Page + "/r/b"), limit: ArtifactLimit.For("email", approveWhenTruncated));
            var mail = Store().Render(channel == "email text" ? TemplatePart.EmailText : TemplatePart.EmailHtml, MessageTemplates.Requested, model);
            return channel == "email text" ? mail : WebUtility.HtmlDecode(Regex.Replace(mail, "<[^>]*>", "\n", RegexOptions.None, Timeout.InfiniteTimeSpan));
        }

        await using var receiver = await Receiver.StartAsync();
        IChannel sender = channel == "teams"
            ? new TeamsChannel(new TeamsOptions { WebhookUrl = receiver.Url }.Webhooks(), Store(), Messages.Links, HttpClients.Factory(), TimeProvider.System)
            : new DiscordChannel(new DiscordOptions { WebhookUrl = receiver.Url }.Webhooks(), Store(), Messages.Links, HttpClients.Factory(), TimeProvider.System);
        await sender.SendAsync(message, CancellationToken.None);
        var sent = receiver.Calls.Single().Text;
        if (channel == "teams")
            sent.ShouldNotContain("This message has been truncated", customMessage: "an artifact is never cut without its count");
        else
            DiscordRules.FaultIn(JsonElement.Parse(sent)).ShouldBeNull();
        return channel == "teams" ? TextOf(JsonElement.Parse(sent)) : DiscordRules.Unescaped(TextOf(JsonElement.Parse(sent)));
    }

    private static string ReadSlack(OutgoingMessage message, bool approveWhenTruncated, string? templates = null)
    {
        var options = new SlackOptions { BotToken = FakeSlack.Token, SigningSecret = FakeSlack.Secret };
        var messenger = new SlackMessenger(
            options, new ChannelsOptions { ApproveWhenTruncated = approveWhenTruncated }, new SlackApi(options, HttpClients.Factory()), Store(templates), Messages.Links);
        var sent = JsonElement.Parse(messenger.Write(message, buttons: true));
        SlackRules.FaultIn(sent).ShouldBeNull();
        if (templates is null)
            SlackRules.ReplacesRichText(sent, JsonElement.Parse(messenger.Write(Messages.About(Messages.Rejected(), MessageTemplates.Decided), buttons: false))).ShouldBeFalse();
        return TextOf(sent);
    }

    private static string TextOf(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.String => element.GetString()!,
        JsonValueKind.Array when element.EnumerateArray().All(item => item.TryGetProperty("type", out var type) && type.ValueEquals("text")) =>
            string.Concat(element.EnumerateArray().Select(run => run.GetProperty("text").GetString())),
        JsonValueKind.Array => string.Join('\n', element.EnumerateArray().Select(TextOf)),
        JsonValueKind.Object => string.Join('\n', element.EnumerateObject().Select(member => TextOf(member.Value))),
        _ => "",
    };
}
