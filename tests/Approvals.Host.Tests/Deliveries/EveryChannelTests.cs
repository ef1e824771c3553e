using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Tests.Discord;
using Approvals.Channels.Tests.Email;
using Approvals.Channels.Tests.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deliveries;

/// <summary>
/// The whole service with a mail server, Slack, a webhook, a Teams workflow and Discord. Each of them is real software or a fake that is as strict.
/// </summary>
[Trait("Tier", "Release")]
public sealed partial class EveryChannelTests : IAsyncLifetime
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@example.com");

    private FakeSlack slack = null!;
    private MailServer mails = null!;
    private Receiver webhook = null!;
    private Receiver teams = null!;
    private FakeDiscord discord = null!;
    private Service service = null!;

    public async Task InitializeAsync()
    {
        slack = await FakeSlack.StartAsync();
        slack.Add("ci@example.com", "U0CI");
        mails = await MailServer.StartAsync();
        webhook = await Receiver.StartAsync();
        teams = await Receiver.StartAsync();
        discord = await FakeDiscord.StartAsync();
        service = new Service(
            "sqlite", null,
            ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", slack.Url.ToString()),
            ("Channels:Email:Host", "localhost"), ("Channels:Email:Port", mails.Port.ToString(System.Globalization.CultureInfo.InvariantCulture)),
            ("Channels:Email:FromEmail", "approvals@example.com"), ("Channels:Email:Security", "none"), ("Channels:Email:ConfirmLinks", "true"),
            ("Channels:Webhook:Url", webhook.Url.ToString()), ("Channels:Webhook:SigningSecret", "shared"), ("Channels:Webhook:AllowPrivateNetworks", "true"),
            ("Channels:Teams:WebhookUrl", teams.Url.ToString()), ("Channels:Discord:WebhookUrl", discord.WebhookUrl.ToString()),
            ("PublicUrl", "https://approvals.example.com"));
    }

    public async Task DisposeAsync()
    {
        await service.DisposeAsync();
        await slack.DisposeAsync();
        await webhook.DisposeAsync();
        await teams.DisposeAsync();
        await discord.DisposeAsync();
        mails.Dispose();
        slack.Faults.ShouldBeEmpty();
        discord.Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task Notification_is_sent_through_every_channel_and_every_message_shows_the_decision()
    {
        var approval = await service.CreateAsync(Ci, new
        {
            title = "Deploy payments",
            approvers = new[] { "user:ann@example.com" },
            priority = "critical",
            notifyChannels = new[] { "slack", "email", "webhook", "in-app", "teams", "discord" },
        });

        var asked = await mails.NextAsync();
        asked.To.ShouldBe(["ann@example.com"]);
        asked["Subject"].ShouldBe("[critical] Approval needed: Deploy payments");
        await Eventually.Async(() => slack.Messages.Count == 1 && webhook.Calls.Count == 1 && teams.Calls.Count == 1 && discord.Messages.Count == 1);
        slack.Messages.Keys.Single().ShouldStartWith("D0ANN/");
        TypesIn(webhook).ShouldBe(["approvals.requested.v1"]);

        var token = Link().Match(asked.Part("text/plain")).Groups["token"].Value;
        (await ConfirmAsync(token)).ShouldBe(200);

        var decided = await approval.Decided(Ci);
        decided.Json.GetProperty("votes")[0].GetProperty("channel").GetString().ShouldBe("email");
        // The approver is notified too, and the order of the two emails is not defined.
        var told = await mails.NextAsync();
        while (!told.To.Contains("ci@example.com"))
            told = await mails.NextAsync();
        told["Subject"].ShouldBe("Approved: Deploy payments");
        await Eventually.Async(() => slack.Messages.First(message => message.Key.StartsWith("D0ANN/", StringComparison.Ordinal)).Value.ToString().Contains("Approved by ann@example.com", StringComparison.Ordinal), because: "the Slack message still asks");
        // The first message asked for the vote, and the second message reports the outcome.
        await Eventually.Async(() => discord.Messages.Count == 2 && discord.Messages.Values.All(message => message.GetProperty("content").GetString() == "Approved"), because: "a Discord message still asks");
        await Eventually.Async(() => webhook.Calls.Count == 2);
        TypesIn(webhook).ShouldBe(["approvals.requested.v1", "approvals.decided.v1"]);
        await Eventually.Async(async () => (await approval.Get(Ci, "/notifications")).Json.GetProperty("items").EnumerateArray().All(item => item.GetProperty("status").GetString() is "sent" or "read" or "dropped"), because: "not everything was sent");
        (await ConfirmAsync(token)).ShouldBe(410);
    }

    private async Task<int> ConfirmAsync(string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/r/" + token) { Content = new StringContent("verdict=approve", Encoding.UTF8, "application/x-www-form-urlencoded") };
        request.Headers.Authorization = new("Bearer", Ann.Token);
        using var response = await service.Client.SendAsync(request);
        return (int)response.StatusCode;
    }

    private static IEnumerable<string> TypesIn(Receiver receiver) => receiver.Calls.Select(call => JsonElement.Parse(call.Text).GetProperty("type").GetString()!);

    [GeneratedRegex(@"https://approvals\.example\.com/r/(?<token>[A-Za-z0-9_-]+)\?verdict=approve", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Link();
}
