using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Application.Accounts;
using Approvals.Channels.Email;
using Approvals.Channels.Slack;
using Approvals.Channels.Tests.Slack;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Groups;

/// <summary>The messages that members get from a new installation with email and Slack, and the votes that they cast from them.</summary>
[Trait("Tier", "CI")]
public sealed partial class GroupMemberTests(GroupMemberTests.Site site) : IClassFixture<GroupMemberTests.Site>
{
    private static readonly User Rita = User.Of("rita@example.com", ["requester"]);
    private static readonly User Auditor = User.Of("audit@example.com", ["auditor"]);

    [MatrixTheory]
    [InlineData("ann", "bob", "security")]
    [InlineData("cleo", "dora", null)]
    public async Task Members_vote_with_an_email_link_and_a_slack_button(string first, string second, string? group)
    {
        var byEmail = await JoinAsync(first, group);
        var inSlack = await JoinAsync(second, group);
        var approvers = group is null ? null : new[] { "group:" + group };
        var approval = await site.Service.CreateAsync(Rita, new { title = "Rotate the key", approvers, requireMinApprovers = 2 });
        await DeliveredAsync(approval);

        var link = VoteLink().Match(site.Mails.Single(mail => mail.To == byEmail.Email && mail.Text.Contains(approval.Id)).Text).Value;
        using var form = new FormUrlEncodedContent([new("verdict", "approve")]);
        using var confirmed = await site.Service.Client.PostAsync(link, form);
        confirmed.StatusCode.ShouldBe(HttpStatusCode.OK);
        await Eventually.Async(() => site.Slack.CallsOf("chat.update").Any(call => IsCardOf(call.Body, inSlack, approval)));
        await PressApproveAsync(inSlack, approval);
        await Eventually.Async(() => site.Slack.CallsOf("views.open").Any(call => call.Body.ToString().Contains(approval.Id)));
        await Scim.SlackPress.ApproveAsync(site.Service.Services, approval.Id, inSlack.Id);

        var votes = (await approval.Decided(Rita)).Json.GetProperty("votes").EnumerateArray();
        votes.Select(vote => $"{vote.GetProperty("by")} {vote.GetProperty("channel")}")
            .ShouldBe([$"user:{byEmail.Email} email", $"user:{inSlack.Email} slack"]);
    }

    [Theory]
    [InlineData("approver", true)]
    [InlineData("auditor", true)]
    [InlineData("requester", false)]
    [InlineData(null, false)]
    public async Task Notified_user_gets_a_link_only_if_it_works(string? role, bool canOpen)
    {
        var reader = User.Of($"informed-{role ?? "stranger"}@example.com", [role ?? "requester"]);
        site.Slack.Add(reader.Name, "U0INFORMED" + role?.ToUpperInvariant());
        if (role is not null)
            (await site.Service.GetAsync(reader, "/api/me")).Expect(200);
        var title = "Inform " + reader.Name;
        var approval = await site.Service.CreateAsync(
            Rita, new { title, approvers = (string[])["user:nobody"], notifyUsers = (string[])[reader.Name] });
        await DeliveredAsync(approval);

        var mail = site.Mails.Single(mail => mail.To == reader.Name);
        mail.Text.Contains(approval.Id).ShouldBe(canOpen);
        (await approval.Get(reader)).Expect(canOpen ? 200 : 404);
    }

    [Fact]
    public async Task Page_says_who_was_notified_and_hides_the_members_from_the_requester()
    {
        await JoinAsync("eve", "legal");
        (await site.Service.GetAsync(User.Approver("finn@example.com", "legal"), "/api/me")).Expect(200);
        var approval = await site.Service.CreateAsync(Rita, new { title = "Sign the lease", approvers = (string[])["group:legal"] });
        await DeliveredAsync(approval);

        (await SentencesAsync(Auditor, approval)).ShouldBe(
            "finn could not be notified in Slack. eve and finn were notified by email. eve was notified in Slack. "
            + "[group] legal was notified in the app.");
        (await SentencesAsync(Rita, approval)).ShouldBe(
            "1 person could not be notified in Slack. 2 people were notified by email. 1 person was notified in Slack. "
            + "[group] legal was notified in the app.");
        (await approval.Get(Rita, "/notifications")).Text.ShouldNotContain("example.com");
    }

    [Fact]
    public async Task Override_notifies_the_members_of_a_stage_that_never_opened()
    {
        var ida = await JoinAsync("ida", "risk");
        var stages = ((string[])["user:nobody", "group:risk"]).Select(name => new { rules = new[] { new { from = new[] { name } } } });
        var approval = await site.Service.CreateAsync(Rita, new { title = "Raise the limit", stages });

        var root = User.Of("root@example.com", ["operator"]);
        (await approval.Post(root, "/override", new { outcome = "approved", reason = "-" })).Expect(200);

        await Eventually.Async(() => site.Mails.Any(mail => mail.To == ida.Email && mail.Text.Contains(approval.Id)));
        site.Mails.Single(mail => mail.To == ida.Email && mail.Text.Contains(approval.Id)).Text.ShouldContain("who overrode the vote");
    }

    [Fact]
    public async Task Erasure_removes_the_messages_to_a_member_who_never_voted()
    {
        var hana = await JoinAsync("hana", "finance");
        var approval = await site.Service.CreateAsync(Rita, new { title = "Pay the invoice", approvers = (string[])["group:finance"] });
        (await DeliveredAsync(approval)).Count(delivery => delivery.ToString().Contains(hana.Email, StringComparison.Ordinal)).ShouldBe(2);
        (await approval.Post(Rita, "/cancel")).Expect(200);

        var root = User.Of("root@example.com", ["operator"]);
        (await site.Service.PostAsync(root, $"/api/people/{hana.Email}/erase", new { reason = "Requested" })).Expect(200);

        (await approval.Get(Auditor, "/notifications")).Text.ShouldNotContain(hana.Email);
    }

    [Fact]
    public async Task Erased_approver_cannot_vote_in_slack_and_gets_no_more_messages()
    {
        var root = User.Of("root@example.com", ["operator"]);
        var lou = site.Slack.Add("lou@example.com", "U0LOU");
        var invitation = (await site.Service.PostAsync(root, "/api/invitations", new { name = lou.Email, send = false })).Expect(201);
        var password = new StoredPassword(Guid.NewGuid(), "unused");
        await site.Service.Services.GetRequiredService<Invitations>()
            .AcceptAsync(invitation.String("url").Split('/')[^1], Domain.Principals.Principal.User(lou.Email), null, password, default);
        var body = new { title = "Open the vault", approvers = (string[])[$"user:{lou.Email}", "user:mia@example.com"] };
        var earlier = await site.Service.CreateAsync(Rita, body);
        await DeliveredAsync(earlier);

        (await site.Service.PostAsync(root, $"/api/people/{lou.Email}/erase", new { reason = "Requested" })).Expect(200);

        await PressApproveAsync(lou, earlier);
        await Eventually.Async(() => site.Slack.CallsOf("chat.postEphemeral").Any(call => call.Body.ToString().Contains(lou.Id)));
        (await earlier.Get(Rita)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);
        var later = await site.Service.CreateAsync(Rita, body);
        await DeliveredAsync(later);
        site.Mails.ShouldNotContain(mail => mail.To == lou.Email && mail.Text.Contains(later.Id));
        site.Slack.Messages.ShouldNotContain(message => IsCardOf(message.Value, lou, later));
    }

    [Fact]
    public async Task Announcements_arrive_in_slack_and_are_listed_while_the_mail_server_does_not_answer()
    {
        var root = User.Of("root@example.com", ["operator"]);
        var approvers = new List<string>();
        for (var number = 0; number < 8; number++)
            approvers.Add("user:" + (await JoinAsync($"stalled{number}", null)).Email);
        var answer = new TaskCompletionSource();
        site.Reply = mail => mail.To.StartsWith("stalled", StringComparison.Ordinal) ? answer.Task : Task.CompletedTask;
        try
        {
            foreach (var requireMinApprovers in (int[])[2, 1])
                await site.Service.SendAsync(root, HttpMethod.Put, "/api/policies/stalled", new { approvers, requireMinApprovers });

            await Eventually.Async(() =>
                site.Slack.CallsOf("chat.postMessage").Count(call => call.Body.ToString().Contains("the policy stalled")) == 8);
            (await site.Service.GetAsync(root, "/deliveries?status=pending")).Expect(200).Text.ShouldContain("Notice of a policy change");
        }
        finally
        {
            answer.SetResult();
        }
    }

    [Fact]
    public async Task Approvers_before_and_after_a_policy_change_get_an_email_and_a_slack_message()
    {
        var jo = await JoinAsync("jo", "treasury");
        var kai = await JoinAsync("kai", null);
        var root = User.Of("root@example.com", ["operator"]);
        string[] requesters = ["service:payouts"];
        foreach (var approver in (string[])["group:treasury", $"user:{kai.Email}"])
            await site.Service.SendAsync(root, HttpMethod.Put, "/api/policies/payouts", new { requesters, approvers = new[] { approver } });

        await Eventually.Async(() => Mails().Count() == 2 && Posts().Count() == 2);

        Mails().Select(mail => mail.To).ShouldBe([jo.Email, kai.Email], ignoreOrder: true);
        Mails().First().Subject.ShouldStartWith("root");
        Mails().First().Text.ShouldContain("approvers: group:treasury → user:kai@example.com");
        Mails().First().Text.ShouldContain("https://approvals.example.com/notifications#policy-changes");

        IEnumerable<Mail> Mails() => site.Mails.Where(mail => mail.Subject.EndsWith("the policy payouts", StringComparison.Ordinal));

        IEnumerable<JsonElement> Posts() =>
            site.Slack.CallsOf("chat.postMessage").Select(call => call.Body).Where(body => body.ToString().Contains("the policy payouts"));
    }

    [Fact]
    public async Task Former_member_gets_nothing_new_from_an_old_link_or_button()
    {
        var gus = site.Slack.Add("gus@example.com", "U0GUS");
        var now = TimeProvider.System.GetUtcNow();
        (await site.Service.GetAsync(User.Issued(now.AddMinutes(-2), gus.Email, ["approver"], "ops"), "/api/me")).Expect(200);
        var approval = await site.Service.CreateAsync(Rita, new { title = "Restart the cluster", approvers = (string[])["group:ops"] });
        await DeliveredAsync(approval);
        (await site.Service.GetAsync(User.Issued(now.AddMinutes(-1), gus.Email, ["approver"], "sales"), "/api/me")).Expect(200);

        var link = VoteLink().Match(site.Mails.Single(mail => mail.To == gus.Email && mail.Text.Contains(approval.Id)).Text).Value;
        using var page = await site.Service.Client.GetAsync(link);
        (await page.Content.ReadAsStringAsync()).ShouldNotContain("Restart the cluster");
        await PressApproveAsync(gus, approval);
        await Eventually.Async(() => site.Slack.CallsOf("chat.postEphemeral").Any(call => call.Body.ToString().Contains(gus.Id)));
        (await approval.Post(Rita, "/cancel")).Expect(200);

        await Eventually.Async(() => Updates().Any());
        Updates().ShouldAllBe(card => !card.Contains("Restart") && !card.Contains("cancel", StringComparison.OrdinalIgnoreCase));

        IEnumerable<string> Updates() =>
            site.Slack.CallsOf("chat.update").Where(call => IsCardOf(call.Body, gus, approval)).Select(call => call.Body.ToString());
    }

    [Fact]
    public async Task Upgraded_installation_keeps_its_default_channel_and_doctor_suggests_the_others()
    {
        var directory = Directory.CreateTempSubdirectory("approvals-upgraded-");
        var file = PreparedDatabase.OnSqlite(directory.FullName);
        (await DoctorAsync(file)).ShouldNotContain("Channels:Default");
        await EarlierDatabase.UseSchemaAsync("sqlite", file, 35);

        await using (var upgraded = new Service("sqlite", file, site.Settings))
        {
            var approval = await upgraded.CreateAsync(Rita, new { title = "Deploy", approvers = (string[])["user:ann@example.com"] });
            (await DeliveredAsync(approval)).Select(delivery => delivery.GetProperty("channel").GetString()).ShouldBe(["in-app"]);
        }

        (await DoctorAsync(file)).ShouldContain("set Channels:Default to in-app,email,slack");
        directory.Delete(recursive: true);
    }

    private async Task<string> DoctorAsync(string connectionString)
    {
        var configuration = Settings.Configuration([TestLimits.Setting, ("Database:ConnectionString", connectionString), .. site.Settings]);
        await using var output = new StringWriter();
        await OperatorCommands.RunAsync(["doctor"], () => ServiceSettings.Read(configuration, development: false), output, TextWriter.Null);
        return output.ToString();
    }

    private async Task<FakeUser> JoinAsync(string name, string? group)
    {
        var user = site.Slack.Add(name + "@example.com", "U0" + name.ToUpperInvariant());
        (await site.Service.GetAsync(User.Approver(user.Email, group is null ? [] : [group]), "/api/me")).Expect(200);
        return user;
    }

    private static async Task<IReadOnlyList<JsonElement>> DeliveredAsync(Approval approval)
    {
        List<JsonElement> deliveries = [];
        await Eventually.Async(async () =>
        {
            deliveries = [.. (await approval.Get(Auditor, "/notifications")).Json.GetProperty("items").EnumerateArray()];
            return deliveries.Count > 0 && deliveries.TrueForAll(delivery => delivery.GetProperty("status").GetString() != "pending");
        });
        return deliveries;
    }

    private async Task<string> SentencesAsync(User reader, Approval approval)
    {
        var page = PageUse.IconsAsWords((await site.Service.GetAsync(reader, "/approvals/" + approval.Id)).Expect(200).Text);
        var sentences = string.Concat(Section().Matches(page).Select(part => part.Value));
        var text = Tag().Replace(sentences.Replace("<p", " <p", StringComparison.Ordinal), "");
        return string.Join(' ', text.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }

    private static bool IsCardOf(JsonElement message, FakeUser user, Approval approval) =>
        message.GetProperty("channel").GetString() == "D" + user.Id[1..] && message.ToString().Contains(approval.Id);

    /// <summary>Clicks the Approve button that the user's direct message has now.</summary>
    private async Task PressApproveAsync(FakeUser user, Approval approval)
    {
        var (reference, card) = site.Slack.Messages.Single(message => IsCardOf(message.Value, user, approval));
        var button = card.GetProperty("blocks").EnumerateArray().Where(block => block.GetProperty("type").GetString() == "actions")
            .SelectMany(block => block.GetProperty("elements").EnumerateArray())
            .Single(element => element.GetProperty("action_id").GetString() == "approve");
        var message = SlackReference.Parse(reference)!;
        var body = "payload=" + Uri.EscapeDataString(JsonSerializer.Serialize(new
        {
            type = "block_actions",
            user = new { id = user.Id },
            team = new { id = FakeSlack.Team },
            trigger_id = "trigger-" + approval.Id,
            container = new { type = "message", message_ts = message.Ts, channel_id = message.Channel },
            channel = new { id = message.Channel },
            actions = new[] { button },
        }));
        var at = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        using var content = new StringContent(body, Encoding.UTF8, "application/x-www-form-urlencoded");
        content.Headers.Add("X-Slack-Request-Timestamp", at);
        content.Headers.Add("X-Slack-Signature", SlackSignature.Of(FakeSlack.Secret, at, Encoding.UTF8.GetBytes(body)));
        using var response = await site.Service.Client.PostAsync("/api/slack/interactions", content);
        response.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [GeneratedRegex(@"/r/[\w-]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex VoteLink();

    [GeneratedRegex("<p class=\"delivery-failure\".*?</p>|<div class=\"notified\".*?</div>", RegexOptions.Singleline, Timeout.Infinite)]
    private static partial Regex Section();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Tag();

    /// <summary>A server that does not set <c>Channels:Default</c>. It keeps its emails instead of sending them.</summary>
    public sealed class Site : IAsyncLifetime, IMailTransport
    {
        public ConcurrentQueue<Mail> Mails { get; } = new();

        /// <summary>The mail server's reply to an email.</summary>
        public Func<Mail, Task> Reply { get; set; } = _ => Task.CompletedTask;

        public Service Service { get; private set; } = null!;

        internal FakeSlack Slack { get; private set; } = null!;

        internal (string, string)[] Settings =>
        [
            ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret),
            ("Channels:Slack:BaseUrl", Slack.Url.ToString()), ("Channels:Email:Host", "localhost"),
            ("Channels:Email:Port", $"{Ports.Free()}"), ("Channels:Email:FromEmail", "approvals@example.com"),
            ("Channels:Email:ConfirmLinks", "true"), ("Channels:Email:ConfirmWithoutSignIn", "true"), ("Channels:Digest:After", "0"),
            ("PublicUrl", "https://approvals.example.com"),
        ];

        public async Task InitializeAsync()
        {
            Slack = await FakeSlack.StartAsync();
            Service = new Service("sqlite", null, Settings) { ChangeServices = services => services.AddSingleton<IMailTransport>(this) };
        }

        public Task SendAsync(Mail mail, CancellationToken cancellationToken)
        {
            Mails.Enqueue(mail);
            return Reply(mail).WaitAsync(cancellationToken);
        }

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            await Slack.DisposeAsync();
            Slack.Faults.ShouldBeEmpty();
        }
    }
}
