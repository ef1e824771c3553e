using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Application.AdminLog;
using Approvals.Application.TwoPerson;
using Approvals.Channels.Discord;
using Approvals.Channels.Email;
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
[Trait("Tier", "CI")]
public sealed class ArtifactsInMessagesTests
{
    private static readonly string[] Channels = ["slack", "email text", "email html", "teams", "discord"];
    private static readonly string LongSql = string.Concat(Enumerable.Range(0, 2_000).Select(number => $"SELECT \"{number}\" FROM orders;\n")) + "DROP TABLE customers;";

    public static TheoryData<string, string> Cases => Combine(DisplayCase.All.Select(item => item.Name));

    public static TheoryData<string> EveryChannel => [.. Channels];

    public static TheoryData<string, string> AwkwardCharacters => Combine(["<&>", "\"\\", "```*_", "日本語", "😀", "\u202e\u202d", "\n", " "]);

    [MatrixTheory(12)]
    [MemberData(nameof(Cases))]
    public async Task A_message_shows_what_will_run(string channel, string name)
    {
        var item = DisplayCase.Named(name);
        var highlights = item.Highlights?.EnumerateArray().Select(pair => new Highlight { Before = pair.GetProperty("before").GetString(), After = pair.GetProperty("after").GetString() });
        var text = (await ReadAsync(channel, About(item.Context.GetRawText(), [.. highlights ?? []]))).Replace('\u00a0', ' ');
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
    [InlineData("slack")]
    [InlineData("email text")]
    [InlineData("email html")]
    public async Task An_administration_request_offers_Approve_only_with_all_of_its_changes(string channel)
    {
        var weakened = Change(
            "policy.updated", "policy:deploy",
            """{"approvers":["group:security"],"requireMinApprovers":2,"timeoutMs":60000,"timeoutAction":"reject","version":1}""",
            """{"approvers":["group:security"],"requireMinApprovers":1,"timeoutMs":60000,"timeoutAction":"reject","version":2}""");
        var deleted = Change("policy.deleted", "policy:old", """{"approvers":["group:legal"],"timeoutMs":60000,"version":7}""", null);
        var invited = Change("account.invited", "user:eve", null, """{"roles":["operator"],"groups":["group:ops"],"link":"emailed"}""");
        var joined = Change("group.member-added", "group:finance", null, """{"member":"user:eve"}""");
        var people = Enumerable.Range(0, 5_000).Select(number => $"user:person-{number}@example.com");
        var large = Change("policy.created", "policy:large", null, JsonSerializer.Serialize(new { approvers = people }));

        await ShouldShowAsync(new(weakened, []), true, "requireMinApprovers: 2 → 1", "group:security", "policy:deploy");
        await ShouldShowAsync(new(deleted, []), true, "group:legal", "60000");
        await ShouldShowAsync(new(invited, [joined, weakened]), true, "operator", "group:finance", "requireMinApprovers: 2 → 1");
        await ShouldShowAsync(new(large, []), false, "Too long for this message");

        static AdminChange Change(string type, string subject, string? before, string? after) =>
            new(type, subject, JsonNode.Parse(before ?? "null")?.AsObject(), JsonNode.Parse(after ?? "null")?.AsObject());

        async Task ShouldShowAsync(ProposedChange change, bool offersApprove, params string[] parts)
        {
            var text = await ReadAsync(channel, About(change.ToContext().Text, [.. change.Highlights]));
            parts.ShouldAllBe(part => text.Contains(part, StringComparison.Ordinal), text);
            OffersApprove(text).ShouldBe(offersApprove, text);
        }
    }

    [MatrixTheory(3, CiCases = 10)]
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

    [MatrixTheory(2)]
    [InlineData("""{"build":4711}""", true)]
    [InlineData("""{"command":"reboot"}""", true)]
    [InlineData("""{"command":"npm test\ngit push --force"}""", true)]
    [InlineData("""{"sql":"DROP TABLE orders"}""", false)]
    [InlineData("""{"a":1,"b":2,"c":3,"d":4,"e":5,"f":6,"g":7,"h":8,"skipBackups":true}""", false)]
    public void A_custom_Slack_template_keeps_Approve_only_if_it_shows_everything(string context, bool keepsApprove)
    {
        using var directory = new TemporaryDirectory();
        directory.Write("slack/approval-requested.json.hbs", """
            { "text": "Request", "blocks": [
              {{#each approval.facts}}{ "type": "section", "text": { "type": "plain_text", "text": "{{name}}: {{value}}" } },{{/each}}
              { "type": "actions", "elements": [ { "type": "button", "action_id": "approve", "value": "a", "text": { "type": "plain_text", "text": "Approve" } } ] } ] }
            """);
        var request = Messages.Request with { Context = new RawJson(context), Description = null };
        var text = ReadSlack(Messages.About(Messages.Pending(request)), approveWhenTruncated: false, directory.Path);
        (OffersApprove(text), text.Contains("Review", StringComparison.Ordinal)).ShouldBe((keepsApprove, !keepsApprove));

        var described = ReadSlack(About(context), approveWhenTruncated: false, directory.Path);
        OffersApprove(described).ShouldBeFalse("the template omits the description");
        described.ShouldContain("Not shown here: 55 characters of the description");
    }

    [Theory]
    [InlineData("{{approval.description}} VALUES", true)]
    [InlineData("{{approval.description}}", false)]
    [InlineData("{{cut approval.description 30}} VALUES", false)]
    [InlineData("{{approval.description}} <!-- VALUES -->", false)]
    [InlineData("{{approval.description}} <div style=\"display: none\"><div></div>VALUES</div>", false)]
    [InlineData("{{approval.description}} <a title=\"VALUES\">Details</a>", false)]
    public void A_custom_email_template_keeps_the_approval_link_only_if_it_shows_everything(string body, bool keepsApprove)
    {
        using var directory = new TemporaryDirectory();
        directory.Write(
            "email/approval-requested.html.hbs",
            body.Replace("VALUES", "{{#each approval.values}}{{name}}: {{value}} {{/each}}", StringComparison.Ordinal)
            + "<hr>{{#if confirm}}<a href=\"{{confirm.approve}}\">Go</a>{{/if}}");
        var (_, text, html) = WriteEmail(About("""{"region":"eu-west"}"""), approveWhenTruncated: false, directory.Path);
        html.Contains("/r/a", StringComparison.Ordinal).ShouldBe(keepsApprove);
        text.Contains("/r/a", StringComparison.Ordinal).ShouldBe(keepsApprove);
        html.Contains("Not shown here: ", StringComparison.Ordinal).ShouldBe(!keepsApprove);
    }

    [Fact]
    public void A_sign_in_limit_removes_Approve_even_if_truncated_requests_keep_it()
    {
        var message = About("{}");
        message = message with { Approval = message.Approval with { Request = message.Approval.Request with { MaxSignInAgeMs = 60_000 } } };

        OffersApprove(ReadSlack(message, approveWhenTruncated: true)).ShouldBeFalse();
        WriteEmail(message, approveWhenTruncated: true).Html.ShouldNotContain("/r/a");
    }

    [Fact]
    public async Task Teams_keeps_indentation() =>
        (await ReadAsync("teams", About("""{"note":"spec:\n  replicas: 1\n\tend"}""")))
            .ShouldContain("spec:\n\u00a0\u00a0replicas: 1\n\u00a0\u00a0\u00a0\u00a0end");

    [Theory]
    [MemberData(nameof(EveryChannel))]
    public async Task A_digest_has_the_warnings_of_its_requests(string channel)
    {
        var item = About("""{"sql":"DROP TABLE orders"}""");
        var digest = item with { Template = MessageTemplates.Digest, Digest = [item, About("{}")] };
        var part = TemplatePart.All.Single(one => one.ToString() == channel || one.ToString() == channel + " json");
        var text = channel is "teams" or "discord"
            ? await ReadAsync(channel, digest)
            : Store().Render(part, digest.Template, Messages.ModelOf(digest));
        text.ShouldMatch("SQL: Contains [0-9 ]*DROP");
    }

    internal static (string Subject, string Text, string Html) WriteEmail(
        OutgoingMessage message, bool approveWhenTruncated, string? templates = null) =>
        new EmailContent(Store(templates), Messages.Links, new ChannelsOptions { ApproveWhenTruncated = approveWhenTruncated })
            .Write(message, new ConfirmLinks(Messages.Page + "/r/a", Messages.Page + "/r/b"), CancellationToken.None);

    private static TheoryData<string, string> Combine(IEnumerable<string> values)
    {
        var cases = new TheoryData<string, string>();
        foreach (var (channel, value) in values.SelectMany(value => Channels.Select(channel => (channel, value))))
            cases.Add(channel, value);
        return cases;
    }

    internal static bool OffersApprove(string text) =>
        text.Split('\n').Any(line => line.Trim() is "approve" or "Approve…" || line.StartsWith("Approve: ", StringComparison.Ordinal));

    private static OutgoingMessage About(string context, params Highlight[] highlights) =>
        Messages.About(Messages.Pending(Messages.Request with { Context = new RawJson(context), Highlights = highlights }));

    private static TemplateStore Store(string? directory = null) => new(directory, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    /// <summary>Writes the message as its channel does, checks the receiver's limits, and returns the text that a person reads.</summary>
    internal static async Task<string> ReadAsync(string channel, OutgoingMessage message, bool approveWhenTruncated = false)
    {
        if (channel == "slack")
            return ReadSlack(message, approveWhenTruncated);
        if (channel is "email text" or "email html")
        {
            var written = WriteEmail(message, approveWhenTruncated);
            var mail = channel == "email text" ? written.Text : written.Html;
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

    internal static string ReadSlack(OutgoingMessage message, bool approveWhenTruncated, string? templates = null)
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
