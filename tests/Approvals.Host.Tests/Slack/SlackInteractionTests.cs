using System.Globalization;
using System.Text;
using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Channels;
using Approvals.Channels.Slack;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Slack;

/// <summary>
/// The whole service on SQLite, with a fake Slack that is as strict as the reference of the Slack API. Each test has its own users, because the service
/// remembers what it knows about a person.
/// </summary>
public sealed class SlackInteractionTests : IClassFixture<SlackInteractionTests.Workspace>, IDisposable
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Auditor = User.Of("audit@example.com", ["auditor"]);

    private static int numbers;
    private static int triggers;

    private readonly int number = Interlocked.Increment(ref numbers);
    private readonly Workspace workspace;
    private FakeSlack slack;
    private readonly Service service;
    private readonly FakeUser ann;
    private readonly FakeUser bob;

    public SlackInteractionTests(Workspace workspace)
    {
        this.workspace = workspace;
        (slack, service) = (workspace.Slack, workspace.Service);
        (ann, bob) = (Add("ann"), Add("bob"));
    }

    public void Dispose() => slack.Faults.ShouldBeEmpty();

    [Fact]
    public async Task Slack_approve_button_votes_for_its_user_and_updates_the_message()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);

        (await ApproveAsync(approval, message, ann)).ShouldBe(200);

        var decided = await approval.Decided(Ci);
        decided.Decision.GetProperty("by")[0].GetString().ShouldBe("user:" + ann.Email);
        decided.Json.GetProperty("votes")[0].GetProperty("channel").GetString().ShouldBe("slack");
        await Eventually.Async(() => slack.Messages[message.ToString()].ToString().Contains("Approved by " + ann.Email, StringComparison.Ordinal));
        slack.Messages[message.ToString()].ToString().ShouldNotContain("\"reject\"");
    }

    [Fact]
    public async Task Approve_click_leads_to_the_page_if_the_policy_requires_a_sign_in()
    {
        var requester = User.Of($"ci-{number}@example.com", ["requester"]);
        string[] approvers = ["user:" + ann.Email];
        var policy = new { requesters = new[] { "user:" + requester.Name }, approvers, maxSignInAgeMs = 60_000 };
        (await service.SendAsync(User.Of("root", ["operator"]), HttpMethod.Put, "/api/policies/recent", policy)).Expect(201);
        var approval = await service.CreateAsync(requester, new { title = "Deploy" });

        await PressAsync("approve", approval, await PostAsync(approval), ann);

        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).Single().ShouldStartWith("Approving this request requires a recent sign-in. Vote on the request page");
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Card_in_a_channel_shows_the_first_of_two_approvals_and_the_voter_gets_a_reply()
    {
        (await service.GetAsync(User.Approver(ann.Email, "ops"), "/api/me")).Expect(200);
        var approval = await AskAsync("""{"title":"Restart","approvers":["group:ops"],"requireMinApprovers":2}""");
        var message = await PostAsync(approval, "C0OPS");

        await ApproveAsync(approval, message, ann);

        var line = $"1 of 2: {ann.Email} approved. Waiting for ops";
        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).Single().ShouldStartWith("Your vote was recorded. " + line);
        slack.Messages[message.ToString()].ToString().ShouldContain(line);
        slack.Messages[message.ToString()].ToString().ShouldContain("\"approve\"");
    }

    [Fact]
    public async Task Dialog_shows_a_new_comment_and_keeps_the_answers()
    {
        var approval = await AskAsync($$"""
            {"title":"Migrate","approvers":["user:{{ann.Email}}","user:{{bob.Email}}"],"inputs":[
              {"name":"ticket","type":"string"},{"name":"region","type":"choice","choices":["eu","us"],"default":"us"},
              {"name":"backup","type":"boolean","required":true},{"name":"quiet","type":"boolean","default":"true"}]}
            """);
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var text = $"Wait {new string('&', 3000)} for the backup";
        await approval.Post(User.Approver(bob.Email), "/comments", new { text });

        var updated = UpdatedView(await SubmitAsync(
            ViewsOf(approval).Single(), ann, "Looks fine",
            ("input.0", new { value = "INC-7" }), ("input.1", new { selected_option = new { value = "0" } }),
            ("input.2", new { selected_option = new { value = "false" } }), ("input.3", new { selected_options = Array.Empty<int>() })));

        SlackContent.TextOf(updated.ToString()).ReplaceLineEndings("").ShouldContain(text);
        await ShouldBeUndecidedAsync(approval);
        var comment = updated.GetProperty("blocks").EnumerateArray().Last().GetProperty("element").GetProperty("initial_value");
        (await SubmitAsync(updated, ann, comment.GetString()!, FilledIn(updated))).Text.ShouldBeEmpty();
        var vote = (await approval.Decided(Ci)).Json.GetProperty("votes")[0];
        vote.GetProperty("comment").GetString().ShouldBe("Looks fine");
        var expected = JsonElement.Parse("""{"ticket":"INC-7","region":"eu","backup":false,"quiet":false}""");
        JsonElement.DeepEquals(vote.GetProperty("inputs"), expected).ShouldBeTrue(vote.ToString());
    }

    [Fact]
    public async Task Approve_button_first_shows_what_has_happened_since_the_message_was_sent()
    {
        var body = $$"""{"title":"Deploy","workflowId":"shop{{number}}","approvers":["user:{{ann.Email}}"]}""";
        var older = await AskAsync(body);
        var message = await PostAsync(older);
        (await (await AskAsync(body)).Approve(User.Approver(ann.Email))).Expect(200);

        await PressAsync("approve", older, message, ann);

        await Eventually.Async(() => ViewsOf(older).Any());
        ViewsOf(older).Single().ToString().ShouldContain("A newer request of this job was already approved");
        await ShouldBeUndecidedAsync(older);
        await SubmitAsync(ViewsOf(older).Single(), ann, "");
        (await older.Decided(Ci)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Clicked_message_is_replaced_while_Slack_limits_updates()
    {
        await using var limited = await FakeSlack.StartAsync();
        slack = limited;
        var user = Add("cy");
        await using var node = new Service("sqlite", null, Workspace.SettingsFor(limited));
        limited.Failing["chat.update"] = (429, "ratelimited", 600);
        foreach (var title in (string[])["First", "Second"])
        {
            var approval = await node.CreateAsync(Ci, new { title, approvers = new[] { "user:" + user.Email } });

            await ApproveAsync(approval, await PostAsync(approval, shared: "C0OPS"), user);

            await Eventually.Async(() => limited.Replacements.Any(card => card.ToString().Contains(title, StringComparison.Ordinal)));
        }

        limited.Replacements.ShouldAllBe(card => card.ToString().Contains("Approved by"));
        limited.CallsOf("chat.update").Count().ShouldBe(1, "a refusal pauses the method");
    }

    [Fact]
    public async Task Approve_button_of_an_older_message_is_refused_if_Slack_cannot_show_the_request()
    {
        var approval = await service.CreateAsync(
            Ci, new { title = "Deploy", description = new string('x', 20_000), approvers = new[] { "user:" + ann.Email } });
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).ShouldContain(text => text.Contains("can't be shown in full", StringComparison.Ordinal));
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_button_lets_nobody_vote_on_the_run_that_they_started()
    {
        var made = await service.PostAsync(User.Of("root@example.com", ["operator"]), "/api/keys", new { name = "ci", roles = new[] { "requester" } });
        var ci = new User("ci", made.Expect(201).String("key"));
        var approval = await service.CreateAsync(ci, new { title = "Deploy", initiator = "user:" + ann.Email, approvers = new[] { "user:" + ann.Email, "user:" + bob.Email } });
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).ShouldContain(text => text.Contains("that you initiated", StringComparison.Ordinal));
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Slack_button_works_right_after_PostgreSQL_has_ended_all_sessions()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var node = new Service("postgres", database, Workspace.SettingsFor(slack));
        var approval = await node.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + ann.Email } });
        var message = await PostAsync(approval);
        await PostgresServer.EndSessionsAsync(database);
        (await ApproveAsync(approval, message, ann)).ShouldBe(200);
        (await approval.Decided(Ci)).Json.GetProperty("votes")[0].GetProperty("channel").GetString().ShouldBe("slack");
    }

    [Fact]
    public async Task Slack_reject_button_opens_a_dialog_for_the_reason()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        await PressAsync("reject", approval, message, ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var view = ViewsOf(approval).Single();

        // Slack requires a text, but not one that people can read. With this answer it keeps the dialog open.
        var refused = JsonElement.Parse((await SubmitAsync(view, ann, "  ")).Text);
        refused.GetProperty("response_action").GetString().ShouldBe("errors");
        refused.GetProperty("errors").GetProperty("words").GetString().ShouldBe("A reason is required to reject a request.");

        (await SubmitAsync(view, ann, "Not on a Friday & <not> like this.")).ShouldBe((200, ""));

        var decided = await approval.Decided(Ci);
        decided.Decision.GetProperty("outcome").GetString().ShouldBe("rejected");
        decided.Json.GetProperty("votes")[0].GetProperty("reason").GetString().ShouldBe("Not on a Friday & <not> like this.");

        await SubmitAsync(view, bob, "Typed for nothing.");
        await Eventually.Async(() => AnswersTo(bob).Any(text => text.EndsWith("You wrote: Typed for nothing.", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Slack_user_is_asked_to_press_again_if_the_dialog_came_too_late()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        slack.Failing["views.open"] = (200, "expired_trigger_id", null);
        try
        {
            await PressAsync("reject", approval, message, ann);
            await Eventually.Async(() => AnswersTo(ann).Any(text => text.Contains("Click the button again", StringComparison.Ordinal)));
        }
        finally
        {
            slack.Failing.Clear();
        }

        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_vote_is_cast_when_a_rate_limit_is_over()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        slack.Failing["users.info"] = (429, "ratelimited", 2);
        var earlier = Retries();
        try
        {
            (await SubmitApprovalAsync(approval, message, ann)).ShouldBe(200);
            await Eventually.Async(() => Retries() > earlier, because: "the retry does not wait as long as Slack asked");
            await ShouldBeUndecidedAsync(approval);
        }
        finally
        {
            slack.Failing.Clear();
        }

        workspace.Retries.Release(upTo: TimeSpan.FromSeconds(2));

        (await approval.Decided(Ci)).Decision.GetProperty("by")[0].GetString().ShouldBe("user:" + ann.Email);
        AnswersTo(ann).ShouldBeEmpty("nobody notices two seconds");

        // Other tests can leave retries behind.
        int Retries() => workspace.Retries.Delays.Count(delay => delay == TimeSpan.FromSeconds(2));
    }

    [Theory]
    [InlineData(429, "ratelimited", 30, "hasn't been recorded yet")]
    [InlineData(429, "ratelimited", 3600, "couldn't be processed")]
    [InlineData(200, "user_not_found", null, "couldn't be processed")]
    [InlineData(200, "missing_scope", null, "hasn't been recorded yet")]
    [InlineData(500, "fatal_error", null, "hasn't been recorded yet")]
    public async Task Slack_user_is_told_when_the_vote_cannot_be_cast(int status, string error, int? retryAfter, string text)
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        slack.Failing["users.info"] = (status, error, retryAfter);
        try
        {
            await SubmitApprovalAsync(approval, message, ann);
            await RetryUntilAsync(() => AnswersTo(ann).Any(answer => answer.Contains(text, StringComparison.Ordinal)));
        }
        finally
        {
            slack.Failing.Clear();
        }
    }

    [Fact]
    public async Task Slack_user_is_told_also_when_the_token_was_revoked()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        slack.Failing["users.info"] = slack.Failing["chat.postEphemeral"] = (200, "token_revoked", null);
        try
        {
            var (body, headers) = Signed(Submission(approval, message, ann, trigger: "trigger-revoked"));
            await SendAsync("interactions", body, headers);
            await RetryUntilAsync(() => slack.CallsOf("response_url trigger-revoked").Any());
        }
        finally
        {
            slack.Failing.Clear();
        }

        await Eventually.Async(async () =>
        {
            workspace.Retries.Release(upTo: TimeSpan.FromSeconds(5));
            return (await approval.Get(Ci)).String("status") == "approved";
        });
        slack.CallsOf("response_url trigger-revoked").Single().Body.GetProperty("text").GetString()!.ShouldContain("hasn't been recorded yet");
    }

    [Fact]
    public async Task Slack_vote_counts_although_its_message_cannot_be_updated()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        slack.Failing["chat.update"] = (200, "block_mismatch", null);
        try
        {
            await ApproveAsync(approval, message, ann);
            (await approval.Decided(Ci)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
            await Eventually.Async(() => AnswersTo(ann).Contains("Your vote was recorded. The message will be updated shortly."));
            await PressAsync("approve", approval, message, ann);
            await Eventually.Async(() => AnswersTo(ann).Contains("This request has already been decided."));
        }
        finally
        {
            slack.Failing.Clear();
        }

        AnswersTo(ann).Count().ShouldBe(2);
    }

    [Fact]
    public async Task Slack_reply_links_to_the_page_and_shows_what_people_wrote_as_it_is()
    {
        var approval = await AskAsync($$"""{"title":"Deploy","approvers":["user:{{ann.Email}}"],"inputs":[{"name":"notes","type":"string","default":"{{new string('a', 3001)}}"}]}""");
        var message = await PostAsync(approval);
        await PressAsync("approve", approval, message, ann);
        await PressAsync("reject", approval, message, ann);
        await Eventually.Async(() => RunsTo(ann).Any() && ViewsOf(approval).Any());
        var page = "https://approvals.example.com/approvals/" + approval.Id;
        RunsTo(ann).Single(run => run.GetProperty("type").GetString() == "link").GetProperty("url").GetString().ShouldBe(page);

        const string words = "*no* _way_ <!channel> :bomb: https://evil.example & `x`";
        await SubmitAsync(ViewsOf(approval).Single(), bob, words);
        await Eventually.Async(() => RunsTo(bob).Any());
        (RunsTo(bob).Last().GetProperty("type").GetString(), RunsTo(bob).Last().GetProperty("text").GetString()).ShouldBe(("text", words));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Slack_app_of_a_whole_organisation_takes_votes_of_the_members_of_its_workspaces()
    {
        slack = workspace.Organisation;
        var member = Add("gil", user => (user.Team, user.More) = ("T0000002", """{"enterprise_user":{"enterprise_id":"E0000001","teams":["T0000002"]}}"""));
        var stranger = Add("sue", user => (user.Team, user.More) = ("T0000003", """{"enterprise_user":{"enterprise_id":"E0000002","teams":["T0000003"]}}"""));
        var guest = Add("guy", user => (user.Team, user.More) = ("T0000002", """{"is_restricted":true,"enterprise_user":{"enterprise_id":"E0000001","teams":["T0000002"]}}"""));
        await using var everywhere = new Service("sqlite", null, [.. Workspace.SettingsFor(slack), ("Channels:Slack:MembersAreApprovers", "true"), ("Channels:Slack:Channel", "C0123456789")]);
        var approval = await everywhere.CreateAsync(Ci, new { title = "Deploy" });
        var message = await PostAsync(approval, "C0123456789");
        await PressAsync("approve", approval, message, stranger);
        await PressAsync("approve", approval, message, guest);
        await Eventually.Async(() => AnswersTo(stranger, guest).Count() == 2);
        await ApproveAsync(approval, message, member);
        (await approval.Decided(Ci)).Decision.GetProperty("by")[0].GetString().ShouldBe("user:" + member.Email);
    }

    [Fact]
    public async Task Slack_button_is_refused_with_a_message_to_users_who_may_not_vote()
    {
        var (mallory, requester) = (Add("mallory"), slack.Add(Ci.Name, "U0CI"));
        var approval = await AskAsync();
        var message = await PostAsync(approval);

        await PressAsync("approve", approval, message, mallory);
        await PressAsync("approve", approval, message, requester);

        await Eventually.Async(() => AnswersTo(mallory, requester).Count() == 2);
        AnswersTo(mallory, requester).ShouldAllBe(text => text.Contains("not an approver", StringComparison.Ordinal) || text.Contains("yourself", StringComparison.Ordinal));
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_user_is_identified_only_by_a_confirmed_email_of_this_workspace()
    {
        (ann.Team, bob.Confirmed) = ("T9999999", false);
        var bot = slack.Add(ann.Email.Replace("@example", "@Example", StringComparison.Ordinal), $"U0BOT{number}", user => user.Bot = true);
        var old = slack.Add(ann.Email.Replace("ann", "Ann", StringComparison.Ordinal), $"U0OLD{number}", user => user.Deleted = true);
        var approval = await AskAsync();
        var message = await PostAsync(approval, "#approvals");
        foreach (var user in new[] { ann, bob, bot, old })
            await PressAsync("approve", approval, message, user);

        await Eventually.Async(() => AnswersTo(ann, bob, bot, old).Count() == 4);
        await ShouldBeUndecidedAsync(approval);
    }

    [MatrixTheory(4)]
    [InlineData("""{"is_restricted":true}""", null, false)]
    [InlineData("""{"is_restricted":true,"is_ultra_restricted":true}""", null, false)]
    [InlineData("""{"is_ultra_restricted":true}""", null, false)]
    [InlineData("""{"is_stranger":true}""", null, false)]
    [InlineData("""{"is_invited_user":true}""", null, false)]
    [InlineData("""{"is_workflow_bot":true}""", null, false)]
    [InlineData("""{"is_restricted":false,"is_ultra_restricted":false,"is_stranger":false}""", null, true)]
    [InlineData("""{"is_admin":true,"is_owner":true,"is_restricted":true}""", null, false)]
    [InlineData("""{"enterprise_user":{"enterprise_id":"E0000001","teams":["T0000001"]}}""", "T0000002", true)]
    [InlineData("""{"enterprise_user":{"enterprise_id":"E0000001","teams":["T0000001"]}}""", "E0000001", true)]
    [InlineData("""{"enterprise_user":{"enterprise_id":"E0000001","teams":["T0000002"]}}""", "T0000002", false)]
    [InlineData("""{"enterprise_user":{"enterprise_id":"E0000002","teams":["T0000001"]}}""", "T0000002", false)]
    [InlineData("""{"enterprise_user":{"enterprise_id":"E0000001","teams":"T0000001"}}""", "T0000002", false)]
    [InlineData("""{"enterprise_user":{"enterprise_id":"E0000001","teams":["T0000001"]},"is_restricted":true}""", "T0000002", false)]
    [InlineData("""{"enterprise_user":"E0000001"}""", "T0000002", false)]
    [InlineData("{}", "E0000001", false)]
    [InlineData("{}", "", false)]
    public async Task Slack_guests_and_users_of_other_workspaces_cannot_vote_even_with_MembersAreApprovers(string more, string? team, bool isMember)
    {
        slack = workspace.Grid;
        var gus = Add("gus", user => (user.More, user.Team) = (more, team ?? FakeSlack.Team));
        var approval = await workspace.Lenient.CreateAsync(Ci, new { title = "Deploy" });
        (await SubmitApprovalAsync(approval, await PostAsync(approval, "#approvals"), gus)).ShouldBe(200);
        if (isMember)
            (await approval.Decided(Ci)).Decision.GetProperty("by")[0].GetString().ShouldBe("user:" + gus.Email);
        else
            await Eventually.Async(() => AnswersTo(gus).Any());
        (await approval.Get(Ci)).Json.GetProperty("votes").GetArrayLength().ShouldBe(isMember ? 1 : 0);
    }

    [Fact]
    public async Task Slack_user_who_lost_the_approver_role_cannot_vote_even_if_the_approval_names_them()
    {
        var approval = await AskAsync();
        var message = await PostAsync(approval);
        var now = TimeProvider.System.GetUtcNow();
        await service.GetAsync(User.Issued(now.AddMinutes(-2), ann.Email, ["approver"]), "/api/approvals/pending");
        await service.GetAsync(User.Issued(now.AddMinutes(-1), ann.Email, ["requester"]), "/api/approvals/pending");
        await PressAsync("approve", approval, message, ann);
        await Eventually.Async(() => AnswersTo(ann).Any());
        await ShouldBeUndecidedAsync(approval);

        await service.GetAsync(User.Issued(now, ann.Email, ["approver"]), "/api/approvals/pending");
        await ApproveAsync(approval, message, ann);
        (await approval.Decided(Ci)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Slack_vote_for_a_group_is_refused_after_MembershipTrust_has_passed()
    {
        await using var brief = new Service("sqlite", null, [.. Workspace.SettingsFor(slack), ("Auth:MembershipTrust", "1ms")]);
        var approval = await brief.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:security" } });
        (await approval.Get(User.Approver(ann.Email, "security"))).Expect(200);
        (await PressAsync("approve", approval, await PostAsync(approval, "#approvals"), ann)).ShouldBe(200);
        await Eventually.Async(() => AnswersTo(ann).Any());
        (await approval.Get(Ci)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Slack_vote_for_a_group_needs_an_earlier_token_that_names_the_group()
    {
        var approval = await AskAsync("""{"title":"Deploy","approvers":["group:security"]}""");
        var message = await PostAsync(approval, "#approvals");
        await PressAsync("approve", approval, message, ann);
        await Eventually.Async(() => AnswersTo(ann).Count() == 1);
        AnswersTo(ann).Single().ShouldContain($"try again after you open the request: <https://approvals.example.com/approvals/{approval.Id}>");
        await ShouldBeUndecidedAsync(approval);

        await approval.Get(User.Approver(ann.Email, "security"));
        await ApproveAsync(approval, message, ann);
        (await approval.Decided(Ci)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [Fact]
    public async Task Slack_vote_on_an_approval_without_named_approvers_needs_an_earlier_token()
    {
        var approval = await AskAsync("""{"title":"Deploy"}""");
        await PressAsync("approve", approval, await PostAsync(approval, "#approvals"), ann);
        await Eventually.Async(() => AnswersTo(ann).Count() == 1);
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_button_of_an_earlier_stage_is_refused_and_the_message_is_updated()
    {
        var approval = await AskAsync($$"""{"title":"Deploy","stages":[{"name":"first","rules":[{"from":["user:{{bob.Email}}"],"min":1}]},{"name":"release","rules":[{"from":["user:{{ann.Email}}"],"min":1}]}]}""");
        var message = await PostAsync(approval);
        (await approval.Approve(User.Approver(bob.Email))).Expect(200);

        await PressAsync("approve", approval, message, ann, revision: 1);

        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).Single().ShouldContain("moved to stage “release” (2 of 2)");
        await ShouldBeUndecidedAsync(approval);
        var now = (await approval.Get(Ci)).Json.GetProperty("revision").GetInt32();
        await Eventually.Async(() => slack.Messages[message.ToString()].ToString().Contains($"{approval.Id}.{now}", StringComparison.Ordinal), because: "the message did not get buttons of the new question");
        await ApproveAsync(approval, message, ann, now);
        (await approval.Decided(Ci)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [Fact]
    public async Task Slack_payload_sent_twice_is_one_vote_even_after_the_vote_was_retracted()
    {
        var approval = await AskAsync($$"""{"title":"Deploy","approvers":["user:{{ann.Email}}","user:{{bob.Email}}"],"requireMinApprovers":2}""");
        var message = await PostAsync(approval);
        var (body, headers) = Signed(Submission(approval, message, ann, "trigger-again"));
        (await SendAsync("interactions", body, headers)).ShouldBe(200);
        await Eventually.Async(async () => (await approval.Get(Ci)).Json.GetProperty("votes").GetArrayLength() == 1);
        (await approval.Delete(User.Approver(ann.Email), "/vote")).Expect(200);

        (await SendAsync("interactions", body, headers)).ShouldBe(200);
        // The handler is called directly, as on a node that has not seen the payload. The idempotency key in the journal prevents a second vote.
        var handler = service.Services.GetRequiredService<SlackInteractionHandler>();
        await handler.HandleAsync(SlackInteraction.Parse(Submission(approval, message, ann, "trigger-again"))!, default);

        (await approval.Get(Ci)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Slack_approve_button_opens_a_dialog_if_a_comment_is_required()
    {
        var approval = await AskAsync($$"""{"title":"Deploy","approvers":["user:{{ann.Email}}"],"requireComment":true}""");
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        await SubmitAsync(ViewsOf(approval).Single(), ann, "Looked at it.");
        (await approval.Decided(Ci)).Json.GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("Looked at it.");
    }

    [Theory]
    [InlineData("reject", """{"reason":"Fraud"}""")]
    [InlineData("approve", """{"inputs":{"iban":"DE-BOB"}}""")]
    public async Task Slack_dialog_that_missed_an_objection_or_an_answer_casts_no_vote(string verb, string body)
    {
        var approval = await AskAsync($$"""
            {"title":"Pay","requireMinApprovers":2,"requireMinRejections":2,"inputs":[{"name":"iban","type":"string","default":"DE"}],
             "approvers":["user:{{ann.Email}}","user:{{bob.Email}}","user:third@example.com"]}
            """);
        var message = await PostAsync(approval);
        await PressAsync("approve", approval, message, ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var view = ViewsOf(approval).Single();

        (await approval.Post(User.Approver(bob.Email), "/" + verb, JsonElement.Parse(body))).Expect(200);
        var updated = UpdatedView(await SubmitAsync(view, ann, "", FilledIn(view)));
        updated.ToString().ShouldContain(verb == "reject" ? "Fraud" : "DE-BOB");

        // If there was no time to update the dialog, the queued vote is refused.
        var late = SlackInteraction.Parse(Submission(approval, message, ann, "late-" + approval.Id))!;
        await service.Services.GetRequiredService<SlackInteractionHandler>().HandleAsync(late, default);
        await Eventually.Async(() => AnswersTo(ann).Any(text => text.Contains("there is new information", StringComparison.Ordinal)));
        await ShouldBeUndecidedAsync(approval);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Slack_dialog_asks_again_after_its_hold_has_ended(bool isExempted)
    {
        var (root, requester, name) = (User.Of("root", ["operator"]), User.Of($"ci-{number}@example.com", ["requester"]), $"held-{number}");
        var policy = new { requesters = new[] { "user:" + requester.Name }, approvers = new[] { "user:" + ann.Email } };
        (await service.SendAsync(root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);
        var freeze = (await service.PostAsync(root, "/api/freezes", new { reason = "Outage", policies = new[] { name } })).Expect(201);
        var approval = await service.CreateAsync(requester, new { title = "Deploy" });
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var view = ViewsOf(approval).Single();
        view.ToString().ShouldContain("it stays on hold");

        if (isExempted)
            (await approval.Post(root, "/exempt", new { reason = "Hotfix" })).Expect(200);
        else
            (await service.SendAsync(root, HttpMethod.Delete, "/api/freezes/" + freeze.String("id"))).Expect(204);
        var updated = UpdatedView(await SubmitAsync(view, ann, ""));

        updated.ToString().ShouldContain("The hold that you saw no longer applies.");
        updated.ToString().ShouldNotContain("it stays on hold");
        await ShouldBeUndecidedAsync(approval);
        await SubmitAsync(updated, ann, "");
        (await approval.Decided(requester)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [Fact]
    public async Task Slack_approve_button_opens_the_form_of_the_request_with_its_defaults()
    {
        var approval = await AskAsync($$"""
            {"title":"Deploy","approvers":["user:{{ann.Email}}"],"inputs":[
              {"name":"ticket","label":"Ticket","type":"string","pattern":"^INC-[0-9]+$","required":true},
              {"name":"region","type":"choice","choices":["eu","us"],"default":"us"},
              {"name":"share","type":"number","default":"12.5"},
              {"name":"quiet","type":"boolean","default":"true"}]}
            """);
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var view = ViewsOf(approval).Single();

        // What Slack sends back when the person changes nothing.
        var untouched = FilledIn(view);
        var refused = JsonElement.Parse((await SubmitAsync(view, ann, "", untouched)).Text);
        refused.GetProperty("errors").EnumerateObject().Select(error => (error.Name, error.Value.GetString())).ShouldBe([("input.0", "This input is required.")]);
        (await SubmitAsync(view, ann, "", [.. untouched, ("input.0", new { type = "plain_text_input", value = "INC-7" })])).Text.ShouldBeEmpty();

        var vote = (await approval.Decided(Ci)).Json.GetProperty("votes")[0];
        JsonElement.DeepEquals(vote.GetProperty("inputs"), JsonElement.Parse("""{"ticket":"INC-7","region":"us","share":12.5,"quiet":true}""")).ShouldBeTrue(vote.ToString());
    }

    [Fact]
    public async Task Slack_approve_button_opens_the_form_for_an_optional_value()
    {
        var approval = await AskAsync($$"""
            {"title":"Deploy","approvers":["user:{{ann.Email}}"],"inputs":[{"name":"limit","type":"number"}]}
            """);
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());

        var limit = ("input.0", (object)new { type = "plain_text_input", value = "7" });
        (await SubmitAsync(ViewsOf(approval).Single(), ann, "", [limit])).Text.ShouldBeEmpty();

        (await approval.Decided(Ci)).Json.GetProperty("votes")[0].GetProperty("inputs").GetProperty("limit").GetInt32().ShouldBe(7);
    }

    [Fact]
    public async Task Slack_dialog_of_a_later_approver_shows_the_fixed_value_and_an_older_dialog_cannot_replace_it()
    {
        var approval = await AskAsync($$"""
            {"title":"Refund","approvers":["user:{{ann.Email}}","user:{{bob.Email}}"],"requireMinApprovers":2,
             "inputs":[{"name":"amount","type":"number","default":"5000"}]}
            """);
        var message = await PostAsync(approval);
        await PressAsync("approve", approval, message, ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var prefilled = ViewsOf(approval).Single();
        (await approval.Approve(User.Approver(bob.Email), new { inputs = new { amount = 200 } })).Expect(200);

        var view = UpdatedView(await SubmitAsync(prefilled, ann, "", FilledIn(prefilled)));
        view.ToString().ShouldContain("amount: 200");
        await ShouldBeUndecidedAsync(approval);

        FilledIn(view).ShouldBeEmpty();
        await SubmitAsync(view, ann, "");
        (await approval.Decided(Ci)).Decision.GetProperty("inputs").GetRawText().ShouldBe("""{"amount":200}""");
    }

    [Fact]
    public async Task Slack_dialog_shows_the_argument_of_a_call_as_a_fact()
    {
        var approval = await AskAsync($$"""
            {"title":"Refund","approvers":["user:{{ann.Email}}"],"inputs":[{"name":"amount","type":"number","default":"200"}],
             "context":{"toolCall":{"name":"refund","arguments":{"amount":500} } } }
            """);
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        var view = ViewsOf(approval).Single();

        view.ToString().ShouldMatch("amount: 500.*Answers do not change the call");
        FilledIn(view).ShouldBeEmpty();
        await SubmitAsync(view, ann, "");
        (await approval.Decided(Ci)).Decision.GetProperty("inputs").GetRawText().ShouldBe("""{"amount":500}""");
    }

    [Theory]
    [InlineData(70, "\"approve\"")]
    [InlineData(75, "the full text of the inputs")]
    public async Task Slack_offers_Review_if_it_would_cut_a_choice(int prefix, string expected)
    {
        var start = new string('x', prefix);
        var approval = await AskAsync($$"""
            {"title":"Deploy","approvers":["user:{{ann.Email}}"],
             "inputs":[{"name":"to","type":"choice","choices":["{{start}}a","{{start}}b"]}]}
            """);
        var text = await TextOfMessageAsync(approval);
        text.ShouldContain(expected, Case.Sensitive);
        text.Contains("\"approve\"", StringComparison.Ordinal).ShouldBe(prefix < 75);
    }

    [Theory]
    [InlineData("""{"name":"./deploy.sh","content":"#!/bin/sh\nset -e\nhelm upgrade shop ./chart\n","commit":"4f2a9c1"}""", true)]
    [InlineData("""{"name":"values.yaml","notShown":"it can contain secrets."}""", true)]
    [InlineData("""{"name":"-","notShown":"the command reads it from a pipe.","runs":true}""", false)]
    public async Task Slack_offers_Approve_for_a_CI_step_unless_its_script_or_input_is_not_shown(string file, bool isOffered)
    {
        var approval = await AskAsync($$$"""
            {"title":"./deploy.sh production","approvers":["user:{{{ann.Email}}}"],"link":"https://github.com/acme/shop/actions/runs/7",
             "context":{"command":["./deploy.sh","production"],"workingDirectory":"/home/runner/work/shop","host":"runner-1",
               "commandFiles":[{{{file}}}],"commit":"4f2a9c1","ref":"refs/heads/main","repository":"acme/shop"}}
            """);
        var text = await TextOfMessageAsync(approval);
        text.Contains("\"approve\"", StringComparison.Ordinal).ShouldBe(isOffered, text);
    }

    [Fact]
    public async Task Slack_says_what_is_pinned_and_offers_Approve_however_many_files_are_uncommitted()
    {
        var paths = JsonSerializer.Serialize(Enumerable.Range(0, 100).Select(number => $"{new string('d', 200)}/{number}.py"));
        var approval = await AskAsync($$$"""
            {"title":"make deploy","approvers":["user:{{{ann.Email}}}"],
             "context":{"command":["make","deploy"],"workingDirectory":"/srv/shop","host":"runner-1",
               "checkout":{"commit":"1701c0c9","uncommitted":{{{paths}}},"uncommittedCount":900,"exempt":[]} }}
            """);
        var text = await TextOfMessageAsync(approval);
        text.ShouldContain("Runs at commit 1701c0c with 900 uncommitted files, according to");
        text.ShouldContain("\"approve\"");
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public async Task Slack_dialog_asks_for_Yes_or_No_and_preselects_neither(int option, bool expected)
    {
        var (approval, view) = await OpenDialogWithRequiredBooleanAsync("true");
        var block = view.GetProperty("blocks")[2];
        block.GetProperty("optional").GetBoolean().ShouldBeFalse();
        var options = block.GetProperty("element").GetProperty("options");
        options.EnumerateArray().Select(one => one.GetProperty("text").GetProperty("text").GetString()).ShouldBe(["Yes", "No"]);
        (await SubmitAsync(view, ann, "", FilledIn(view))).Text.ShouldContain("This input is required.");

        (await SubmitAsync(view, ann, "", ("input.0", new { type = "radio_buttons", selected_option = options[option] }))).Text.ShouldBeEmpty();
        (await approval.Decided(Ci)).Decision.GetProperty("inputs").GetProperty("backup").GetBoolean().ShouldBe(expected);
    }

    [Fact]
    public async Task Slack_approve_button_refers_to_the_page_if_a_default_is_too_long_for_Slack()
    {
        var approval = await AskAsync($$"""{"title":"Deploy","approvers":["user:{{ann.Email}}"],"inputs":[{"name":"notes","type":"string","default":"{{new string('a', 3001)}}"}]}""");
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).Single().ShouldContain("https://approvals.example.com/approvals/" + approval.Id);
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_approve_button_warns_if_the_vote_would_end_the_request_as_rejected()
    {
        var approval = await AskAsync($$"""
            {"title":"Deploy","stages":[{"rules":[{"from":["user:{{ann.Email}}","user:{{bob.Email}}"],"min":1}]},{"rules":[{"from":["user:{{ann.Email}}"],"min":1}]}]}
            """);
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => AnswersTo(ann).Any());
        AnswersTo(ann).Single().ShouldContain("would cause this request to be rejected");
        AnswersTo(ann).Single().ShouldContain("https://approvals.example.com/approvals/" + approval.Id);
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_request_without_a_valid_signature_is_refused()
    {
        var approval = await AskAsync();
        var message = new SlackReference("D0ANN", "1700000000.000001");
        var (body, good) = Signed(Press("approve", approval, message, ann));
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        foreach (var headers in new[]
        {
            [], [good[0]], [good[1]], [good[0], ("X-Slack-Signature", "v0=00")], [("X-Slack-Request-Timestamp", Text(now + 1)), good[1]],
            Signed(body, now - 301), Signed(body, now + 400), Signed(body, now, "another secret"),
        })
        {
            (await SendAsync("interactions", body, headers)).ShouldBe(401);
            (await SendAsync("events", body, headers)).ShouldBe(401);
        }

        (await SendAsync("interactions", body + " ", good)).ShouldBe(401, "one byte more");
        (await SendAsync("interactions", "payload=", Signed("payload=", now))).ShouldBe(400);
        (await SendAsync("interactions", "payload=%7B", Signed("payload=%7B", now))).ShouldBe(400);
        (await SendAsync("interactions", "nothing", Signed("nothing", now))).ShouldBe(400);
        await ShouldBeUndecidedAsync(approval);
    }

    [Fact]
    public async Task Slack_url_verification_returns_the_challenge()
    {
        const string body = """{"type":"url_verification","challenge":"3eZbrw1aBm2rZgRNFdxV2595E9CY3gmdALWMmHkvFXO7tYXAYM8P"}""";
        var (status, text) = await CallAsync("events", body, Signed(body, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()), "application/json");
        status.ShouldBe(200);
        JsonElement.Parse(text).GetProperty("challenge").GetString().ShouldBe("3eZbrw1aBm2rZgRNFdxV2595E9CY3gmdALWMmHkvFXO7tYXAYM8P");
    }

    /// <summary>Ends the retry delays that are too short for the service to tell the user, until the condition is true.</summary>
    private Task RetryUntilAsync(Func<bool> condition) => Eventually.Async(() =>
    {
        workspace.Retries.Release(upTo: TimeSpan.FromSeconds(2));
        return condition();
    });

    private FakeUser Add(string name, Action<FakeUser>? change = null) =>
        slack.Add($"{name}{number}@example.com", $"U0{name.ToUpperInvariant()}{number}", change);

    /// <summary>What the service has told these users, and nobody else.</summary>
    private IEnumerable<string> AnswersTo(params FakeUser[] users) => slack.CallsOf("chat.postEphemeral")
        .Where(call => users.Any(user => user.Id == call.Body.GetProperty("user").GetString())).Select(call => call.Body.GetProperty("text").GetString()!);

    /// <summary>The parts of the private replies to a user, as Slack shows them.</summary>
    private IEnumerable<JsonElement> RunsTo(FakeUser user) => slack.CallsOf("chat.postEphemeral").Where(call => call.Body.GetProperty("user").GetString() == user.Id)
        .SelectMany(call => call.Body.GetProperty("blocks")[0].GetProperty("elements")[0].GetProperty("elements").EnumerateArray());

    /// <summary>The dialogs that the service has opened about this approval.</summary>
    private IEnumerable<JsonElement> ViewsOf(Approval approval) => slack.CallsOf("views.open").Select(call => call.Body.GetProperty("view"))
        .Where(view => view.GetProperty("private_metadata").GetString()!.StartsWith(approval.Id, StringComparison.Ordinal));

    /// <param name="body">By default an approval that waits for Ann.</param>
    /// <summary>Each test has its own title, because another test's rejection of the same request would open a dialog.</summary>
    private Task<Approval> AskAsync(string? body = null) =>
        service.CreateAsync(Ci, JsonElement.Parse(body ?? $$"""{"title":"Deploy {{number}}","approvers":["user:{{ann.Email}}"]}"""));

    private async Task ShouldBeUndecidedAsync(Approval approval)
    {
        var now = (await approval.Get(Auditor)).Json;
        now.GetProperty("status").GetString().ShouldBe("pending");
        now.GetProperty("votes").EnumerateArray().ShouldNotContain(vote => vote.GetProperty("channel").GetString() == "slack");
    }

    private async Task<string> TextOfMessageAsync(Approval approval)
    {
        var message = await PostAsync(approval);
        return slack.Messages[message.ToString()].ToString();
    }

    /// <summary>Sends the message through the Slack channel, and returns its reference.</summary>
    private async Task<SlackReference> PostAsync(Approval approval, string? shared = null)
    {
        var id = Guid.Parse(approval.Id);
        var state = (await approval.Service.Services.GetRequiredService<IApprovalReader>().FindAsync(id, default))!;
        var channel = approval.Service.Services.GetServices<IChannel>().Single(channel => channel.Name == "slack");
        var sent = await channel.SendAsync(
            new OutgoingMessage
            {
                Id = Guid.CreateVersion7(),
                ApprovalId = id,
                Version = state.Version,
                Event = NotificationKind.Requested,
                Template = MessageTemplates.Requested,
                Recipient = "user:" + ann.Email,
                Destination = shared is null ? "dm:" + ann.Email : "channel:" + shared,
                Approval = state,
                Now = DateTimeOffset.UnixEpoch,
                Reference = null,
                Digest = [],
            },
            default);
        return SlackReference.Parse(sent.ShouldBeOfType<SendResult.Delivered>().Reference)!;
    }

    /// <summary>Clicks Approve, which must cast no vote, and submits the dialog unchanged.</summary>
    private async Task<int> ApproveAsync(Approval approval, SlackReference message, FakeUser user, int revision = 1)
    {
        (await PressAsync("approve", approval, message, user, revision)).ShouldBe(200);
        await Eventually.Async(() => ViewsOf(approval).Any());
        await ShouldBeUndecidedAsync(approval);
        var metadata = ViewsOf(approval).Single().GetProperty("private_metadata").GetString()!;
        var (body, headers) = Signed(Submission(metadata, user, "submit-" + approval.Id));
        return await SendAsync("interactions", body, headers, approval.Service);
    }

    /// <summary>Submits a dialog that another node has opened, so that this node has not identified the user yet.</summary>
    private Task<int> SubmitApprovalAsync(Approval approval, SlackReference message, FakeUser user)
    {
        var (body, headers) = Signed(Submission(approval, message, user, "submit-" + approval.Id));
        return SendAsync("interactions", body, headers, approval.Service);
    }

    private string Submission(Approval approval, SlackReference message, FakeUser user, string trigger) => Submission(
        new SlackQuestion(Guid.Parse(approval.Id), 1, message) { ResponseUrl = slack.ResponseUrlOf(trigger) }.ToMetadata(), user, trigger);

    private static string Submission(string metadata, FakeUser user, string trigger) => JsonSerializer.Serialize(new
    {
        type = "view_submission",
        user = new { id = user.Id },
        trigger_id = trigger,
        view = new { id = "V1", callback_id = "approve", private_metadata = metadata },
    });

    private static JsonElement UpdatedView((int Status, string Text) response)
    {
        var answer = JsonElement.Parse(response.Text);
        answer.GetProperty("response_action").GetString().ShouldBe("update");
        SlackRules.FaultInView(answer.GetProperty("view")).ShouldBeNull();
        return answer.GetProperty("view");
    }

    private Task<int> PressAsync(string action, Approval approval, SlackReference message, FakeUser user, int revision = 1)
    {
        var (body, headers) = Signed(Press(action, approval, message, user, revision));
        return SendAsync("interactions", body, headers, approval.Service);
    }

    private string Press(string action, Approval approval, SlackReference message, FakeUser user, int revision = 1, string? trigger = null) => JsonSerializer.Serialize(new
    {
        type = "block_actions",
        user = new { id = user.Id },
        team = new { id = FakeSlack.Team },
        trigger_id = trigger ??= $"trigger-{Interlocked.Increment(ref triggers)}",
        response_url = slack.ResponseUrlOf(trigger),
        container = new { type = "message", message_ts = message.Ts, channel_id = message.Channel },
        channel = new { id = message.Channel },
        actions = new[] { new { action_id = action, block_id = "decide", type = "button", value = $"{approval.Id}.{revision}" } },
    });

    private async Task<(Approval Approval, JsonElement View)> OpenDialogWithRequiredBooleanAsync(string initial)
    {
        var approval = await AskAsync($$"""{"title":"Deploy","approvers":["user:{{ann.Email}}"],"inputs":[{"name":"backup","type":"boolean","required":true,"default":"{{initial}}"}]}""");
        await PressAsync("approve", approval, await PostAsync(approval), ann);
        await Eventually.Async(() => ViewsOf(approval).Any());
        return (approval, ViewsOf(approval).Single());
    }

    /// <summary>The fields of a dialog as Slack sends them when nobody changed them.</summary>
    private static (string Block, object State)[] FilledIn(JsonElement view) =>
    [
        .. from block in view.GetProperty("blocks").EnumerateArray()
           where block.GetProperty("type").GetString() == "input" && block.GetProperty("block_id").GetString() != "words"
           let element = block.GetProperty("element")
           let state = element.GetProperty("type").GetString() switch
           {
               "static_select" or "radio_buttons" => element.TryGetProperty("initial_option", out var option) ? new { selected_option = option } : (object?)null,
               "checkboxes" => new { selected_options = element.TryGetProperty("initial_options", out var options) ? options : JsonElement.Parse("[]") },
               _ => element.TryGetProperty("initial_value", out var text) ? new { value = text } : null,
           }
           where state is not null
           select (block.GetProperty("block_id").GetString()!, state),
    ];

    private Task<(int Status, string Text)> SubmitAsync(JsonElement view, FakeUser user, string words, params (string Block, object State)[] fields)
    {
        var values = fields.ToDictionary(field => field.Block, field => (object)new { value = field.State });
        values["words"] = new { words = new { type = "plain_text_input", value = words } };
        var (body, headers) = Signed(JsonSerializer.Serialize(new
        {
            type = "view_submission",
            user = new { id = user.Id },
            trigger_id = $"trigger-{Interlocked.Increment(ref triggers)}",
            view = new
            {
                id = "V1",
                callback_id = view.GetProperty("callback_id").GetString(),
                private_metadata = view.GetProperty("private_metadata").GetString(),
                state = new { values },
            },
        }));
        return CallAsync("interactions", body, headers, "application/x-www-form-urlencoded");
    }

    private static (string Body, (string, string)[] Headers) Signed(string payload)
    {
        var body = "payload=" + Uri.EscapeDataString(payload);
        return (body, Signed(body, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()));
    }

    private static (string, string)[] Signed(string body, long at, string secret = FakeSlack.Secret) =>
        [("X-Slack-Request-Timestamp", Text(at)), ("X-Slack-Signature", SlackSignature.Of(secret, Text(at), Encoding.UTF8.GetBytes(body)))];

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private async Task<int> SendAsync(string endpoint, string body, (string Name, string Value)[] headers, Service? node = null) =>
        (await CallAsync(endpoint, body, headers, "application/x-www-form-urlencoded", node)).Status;

    private async Task<(int Status, string Text)> CallAsync(string endpoint, string body, (string Name, string Value)[] headers, string type, Service? node = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/slack/" + endpoint) { Content = new StringContent(body, Encoding.UTF8, type) };
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        using var response = await (node ?? service).Client.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>A workspace by itself, another one that belongs to an Enterprise Grid, and a service for each.</summary>
    public sealed class Workspace : IAsyncLifetime
    {
        internal FakeSlack Slack { get; private set; } = null!;

        internal FakeSlack Grid { get; private set; } = null!;

        /// <summary>An Enterprise Grid in which the app is installed for all workspaces.</summary>
        internal FakeSlack Organisation { get; private set; } = null!;

        public Service Service { get; private set; } = null!;

        /// <summary>The delays before <see cref="Service"/> retries an interaction.</summary>
        internal HeldTimers Retries { get; } = new();

        /// <summary>Takes every member of the workspace for an approver.</summary>
        public Service Lenient { get; private set; } = null!;

        internal static (string, string)[] SettingsFor(FakeSlack slack) =>
        [
            ("Channels:Default", "in-app"),
            ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", slack.Url.ToString()),
            ("Channels:Slack:Channel", "#approvals"), ("PublicUrl", "https://approvals.example.com"),
        ];

        public async Task InitializeAsync()
        {
            (Slack, Grid, Organisation) = (await FakeSlack.StartAsync(), await FakeSlack.StartAsync(), await FakeSlack.StartAsync());
            (Grid.Enterprise, Organisation.Enterprise, Organisation.IsOrganisation) = ("E0000001", "E0000001", true);
            Service = new Service("sqlite", null, SettingsFor(Slack))
            {
                ChangeServices = services =>
                {
                    services.Remove(services.Single(one => one.ImplementationType == typeof(SlackInteractionProcessor)));
                    services.AddHostedService(provider => ActivatorUtilities.CreateInstance<SlackInteractionProcessor>(provider, Retries));
                    services.AddSingleton(provider => ActivatorUtilities.CreateInstance<SlackApi>(provider, Retries));
                },
            };
            Lenient = new Service("sqlite", null, [.. SettingsFor(Grid), ("Channels:Slack:MembersAreApprovers", "true")]);
        }

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            await Lenient.DisposeAsync();
            Slack.Faults.Concat(Grid.Faults).Concat(Organisation.Faults).ShouldBeEmpty();
            await Slack.DisposeAsync();
            await Organisation.DisposeAsync();
            await Grid.DisposeAsync();
        }
    }
}
