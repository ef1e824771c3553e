using System.Text;
using System.Text.Json;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Slack;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Inputs;
using Approvals.Domain.Notifications;
using Approvals.Domain.Policy;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Slack;

public sealed class SlackTests : IAsyncLifetime
{
    private FakeSlack slack = null!;

    public async Task InitializeAsync() => slack = await FakeSlack.StartAsync();

    public async Task DisposeAsync()
    {
        slack.Faults.ShouldBeEmpty("the fake found a call that Slack's reference forbids");
        await slack.DisposeAsync();
    }

    [Fact]
    public async Task Request_is_a_direct_message_with_buttons_that_contain_the_revision()
    {
        var message = Messages.About(Messages.Pending(), destination: "dm:ann@example.com");
        var sent = (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        var posted = slack.Messages[sent.Reference!];
        posted.GetProperty("channel").GetString().ShouldBe("D0ANN");
        posted.GetProperty("metadata").GetProperty("event_payload").GetProperty("id").GetString().ShouldBe(message.Id.ToString());
        ButtonsIn(posted).ShouldBe(
            [("approve", $"{message.ApprovalId}.1"), ("reject", $"{message.ApprovalId}.1"), ("changes", null), ("open", null)]);
        posted.ToString().ShouldContain("Deploy payments 4.7.11 to production");
        slack.Calls.Select(call => call.Method).ShouldBe(["users.lookupByEmail", "conversations.open", "chat.postMessage"]);

        await SendAsync(message);
        slack.CallsOf("users.lookupByEmail").Count().ShouldBe(2, "every channel has a memory of its own");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    public async Task Minimal_message_has_a_link_and_no_buttons(int digestOf)
    {
        var message = Messages.Minimal(digestOf, "dm:ann@example.com");
        var sent = await SendAsync(message);

        sent.ShouldBeOfType<SendResult.Delivered>();
        var posted = slack.Messages.Values.Single();
        Messages.ShouldBeMinimal(posted.ToString(), message);
        ButtonsIn(posted).ShouldBeEmpty();
    }

    [Fact]
    public async Task Minimal_message_names_the_service_and_the_change()
    {
        var request = Messages.Request with { Title = "./deploy.sh", Deployment = new("cart", "production", null, new string('c', 40)) };

        await SendAsync(Messages.About(Messages.Pending(request), destination: "dm:ann@example.com") with { IsMinimal = true });

        slack.Messages.Values.Single().GetProperty("text").GetString().ShouldEndWith(": ./deploy.sh · cart in production: commit ccccccc");
    }

    [Fact]
    public async Task Link_only_message_and_its_line_in_a_digest_have_no_title()
    {
        var about = Messages.About(Messages.Pending(), destination: "dm:ann@example.com");
        var message = about with { IsMinimal = true, IsLinkOnly = true, IsVoteRequest = true };
        var other = Messages.About(Messages.Pending(Messages.Request with { Title = "Renew the certificate" }));
        other = other with { ApprovalId = Guid.CreateVersion7() };

        await SendAsync(message);
        await SendAsync(message with { Template = MessageTemplates.Digest, Digest = [other, message] });

        var posted = slack.CallsOf("chat.postMessage").Select(call => call.Body.ToString()).ToList();
        posted.ShouldAllBe(text => text.Contains("/approvals/" + message.ApprovalId) && !text.Contains("payments"));
        posted.Select(text => text.Contains("Renew the certificate", StringComparison.Ordinal)).ShouldBe([false, true]);
    }

    [Fact]
    public async Task Minimal_update_replaces_a_card_and_its_buttons_with_the_outcome()
    {
        var sent = (await SendAsync(Messages.About(Messages.Pending(), destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        var update = Messages.About(Messages.Rejected(), MessageTemplates.Decided, sent.Reference, "dm:ann@example.com") with { UpdateOnly = true, IsMinimal = true };

        (await SendAsync(update)).ShouldBeOfType<SendResult.Delivered>();

        slack.Messages[sent.Reference!].GetProperty("text").GetString().ShouldBe("Request rejected: Deploy payments 4.7.11 to production");
        ButtonsIn(slack.Messages[sent.Reference!]).ShouldBeEmpty();
    }

    [Fact]
    public async Task Template_that_throws_is_reported_as_a_rendering_failure_and_is_not_used_for_the_minimal_message()
    {
        using var templates = new TemporaryDirectory();
        templates.Write("slack/approval-requested.json.hbs", """{{#is approval.workflow "broken"}}{{missing}}{{/is}}{ "text": "Custom" }""");
        var message = Messages.About(Messages.Pending(Messages.Request with { WorkflowId = "broken" }), destination: "dm:ann@example.com");

        await Should.ThrowAsync<Minimal.RenderingException>(() => SendAsync(message, templates: templates.Path));

        (await SendAsync(message with { IsMinimal = true }, templates: templates.Path)).ShouldBeOfType<SendResult.Delivered>();
        slack.Messages.Count.ShouldBe(1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Approve_button_leaves_the_confirmation_to_the_dialog(bool hasForm)
    {
        var request = Messages.Request with { Inputs = [new InputDefinition { Name = "ticket", Required = hasForm }] };
        var sent = (await SendAsync(Messages.About(Messages.Pending(request), destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        ButtonsIn(slack.Messages[sent.Reference!]).Select(button => button.Action).ShouldBe(["approve", "reject", "changes", "open"]);
        slack.Messages[sent.Reference!].ToString().ShouldNotContain("\"confirm\"");
    }

    [Fact]
    public async Task Decision_replaces_the_vote_buttons_of_the_message_by_the_outcome()
    {
        var pending = Messages.Pending();
        var sent = (await SendAsync(Messages.About(pending, destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        var decided = Messages.Rejected();

        var updated = await SendAsync(Messages.About(decided, MessageTemplates.Decided, sent.Reference, "dm:ann@example.com") with { UpdateOnly = true });

        updated.ShouldBe(new SendResult.Delivered(sent.Reference));
        slack.CallsOf("chat.postMessage").Count().ShouldBe(1, "who was asked is not disturbed again");
        var shown = slack.Messages[sent.Reference!];
        ButtonsIn(shown).Select(button => button.Action).ShouldBe(["open"]);
        shown.ToString().ShouldContain("Rejected by ann@example.com");
        shown.ToString().ShouldContain("Not on a Friday.");
    }

    [Fact]
    public async Task News_of_a_decision_is_a_new_message_and_leaves_the_earlier_one_to_its_update()
    {
        var sent = (await SendAsync(Messages.About(Messages.Pending(), destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        (await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, sent.Reference, "dm:ann@example.com"))).ShouldBe(sent, "the update still has to find the card");
        slack.CallsOf("chat.update").ShouldBeEmpty();
        slack.Messages.Values.Count(message => message.ToString().Contains("Rejected by ann@example.com", StringComparison.Ordinal)).ShouldBe(1);
    }

    [MatrixTheory(2)]
    [Trait("Tier", "CI")]
    [InlineData(200, "block_mismatch", null)]
    [InlineData(200, "cant_update_message", null)]
    [InlineData(200, "edit_window_closed", null)]
    [InlineData(200, "missing_scope", null)]
    [InlineData(200, "external_channel_migrating", null)]
    [InlineData(200, "something_new", null)]
    [InlineData(429, "ratelimited", 30)]
    [InlineData(500, "internal_error", null)]
    [InlineData(503, "service_unavailable", 60)]
    public async Task Decision_is_posted_whatever_Slack_answers_to_the_update_of_the_card(int status, string error, int? retryAfter)
    {
        await RunNodeAsync(async node =>
        {
            var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "slack"));
            await Eventually.Async(() => VoteButtonsOf("ANN") == 1);
            slack.Failing["chat.update"] = (status, error, retryAfter);
            await node.AskAsync(id, Some.Approve(SomeRequests.Bob));
            await Eventually.Async(() => MessagesTo("ANN").Any(message => message.ToString().Contains("Approved by bob@example.com", StringComparison.Ordinal)));
            MessagesTo("ANN").Count().ShouldBe(2);
        });
    }

    [Fact]
    public async Task Card_shows_the_decision_as_soon_as_Slack_takes_updates_again()
    {
        await RunNodeAsync(async node =>
        {
            var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "slack"));
            await Eventually.Async(() => VoteButtonsOf("ANN") == 1);
            slack.Failing["chat.update"] = (500, "fatal_error", null);
            await node.AskAsync(id, Some.Approve(SomeRequests.Bob));
            await Eventually.Async(() => MessagesTo("ANN").Count() == 2 && slack.CallsOf("chat.update").Count() >= 2);
            slack.Failing.Clear();
            await Eventually.Async(() => VoteButtonsOf("ANN") == 0);
            MessagesTo("ANN").Count().ShouldBe(2, "the news comes once");
        });
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Card_loses_its_buttons_also_when_the_operators_template_of_the_decision_has_no_rich_text()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-templates-").FullName;
        Directory.CreateDirectory(Path.Combine(folder, "slack"));
        await File.WriteAllTextAsync(
            Path.Combine(folder, "slack", "approval-decided.json.hbs"),
            """
            { "text": "{{decision.title}}", "blocks": [
              { "type": "header", "text": { "type": "plain_text", "text": "{{cut approval.title 150}}" } },
              { "type": "section", "text": { "type": "plain_text", "text": "House style: {{decision.title}} {{cut decision.how 500}}" } } ] }
            """);
        try
        {
            var sent = (await SendAsync(Messages.About(Messages.Pending(), destination: "dm:ann@example.com"), templates: folder)).ShouldBeOfType<SendResult.Delivered>();
            var news = Messages.About(Messages.Rejected(), MessageTemplates.Decided, sent.Reference, "dm:ann@example.com");
            await SendAsync(news, templates: folder);
            (await SendAsync(news with { UpdateOnly = true }, templates: folder)).ShouldBe(sent);
            VoteButtonsOf("ANN").ShouldBe(0);
            MessagesTo("ANN").Count(message => message.ToString().Contains("House style", StringComparison.Ordinal)).ShouldBe(1);
            slack.Faults.ShouldBe(["block_mismatch"]);
        }
        finally
        {
            slack.Faults.Clear();
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task Buttons_that_an_escalation_could_not_remove_are_gone_after_the_next_update()
    {
        var approval = Messages.Pending();
        var first = (await SendAsync(Messages.About(approval, destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        slack.Failing["chat.update"] = (429, "ratelimited", 30);
        var second = (await SendAsync(Messages.About(approval, MessageTemplates.Escalated, first.Reference, "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        VoteButtonsOf("ANN").ShouldBe(2);

        slack.Failing.Clear();
        await SendAsync(Messages.About(approval, reference: second.Reference, destination: "dm:ann@example.com") with { UpdateOnly = true, IsVoteRequest = true });
        VoteButtonsOf("ANN").ShouldBe(1);
        ButtonsIn(slack.Messages[first.Reference!]).Select(button => button.Action).ShouldBe(["open"]);

        await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, second.Reference, "dm:ann@example.com") with { UpdateOnly = true });
        slack.Messages.Values.ShouldAllBe(message => message.ToString().Contains("Rejected by ann@example.com", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Reminder_is_a_message_of_its_own_where_the_card_takes_no_replies()
    {
        var approval = Messages.Pending();
        var sent = (await SendAsync(Messages.About(approval, destination: "channel:#releases"))).ShouldBeOfType<SendResult.Delivered>();
        slack.TakesReplies = false;
        var reminded = (await SendAsync(Messages.About(approval, MessageTemplates.Reminder, sent.Reference, "channel:#releases"))).ShouldBeOfType<SendResult.Delivered>();
        reminded.Reference.ShouldNotBe(sent.Reference);
        ButtonsIn(slack.Messages[reminded.Reference!]).Select(button => button.Action).ShouldBe(["approve", "reject", "changes", "open"]);
        ButtonsIn(slack.Messages[sent.Reference!]).Select(button => button.Action).ShouldBe(["open"]);
    }

    [Fact]
    public async Task App_of_a_whole_organisation_posts_to_people_and_needs_the_ids_of_channels()
    {
        (slack.Enterprise, slack.IsOrganisation) = ("E0000001", true);
        (await SendAsync(Messages.About(Messages.Pending(), destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:C0123456789"))).ShouldBeOfType<SendResult.Delivered>();
        var refused = (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:#releases"))).ShouldBeOfType<SendResult.TryLater>();
        refused.IsOutage.ShouldBeTrue();
        refused.Reason.ShouldContain("requires a Slack channel ID");
    }

    [Fact]
    public async Task Update_without_an_earlier_message_sends_nothing()
    {
        (await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, destination: "dm:ann@example.com") with { UpdateOnly = true })).ShouldBeOfType<SendResult.Delivered>();
        slack.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Reminder_is_a_reply_in_the_thread_of_the_request_without_vote_buttons()
    {
        var approval = Messages.Pending();
        var sent = (await SendAsync(Messages.About(approval, destination: "channel:#releases"))).ShouldBeOfType<SendResult.Delivered>();
        var reminded = (await SendAsync(Messages.About(approval, MessageTemplates.Reminder, sent.Reference, "channel:#releases"))).ShouldBeOfType<SendResult.Delivered>();

        reminded.Reference.ShouldBe(sent.Reference, "the outcome goes where the buttons are");
        var reminder = slack.CallsOf("chat.postMessage").Last().Body;
        reminder.GetProperty("thread_ts").GetString().ShouldBe(sent.Reference!.Split('/')[1]);
        ButtonsIn(reminder).Select(button => button.Action).ShouldBe(["open"]);
    }

    [Fact]
    public async Task Escalation_moves_the_vote_buttons_from_the_old_message_to_the_new_one()
    {
        var approval = Messages.Pending();
        var first = (await SendAsync(Messages.About(approval, destination: "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        var second = (await SendAsync(Messages.About(approval, MessageTemplates.Escalated, first.Reference, "dm:ann@example.com"))).ShouldBeOfType<SendResult.Delivered>();
        ButtonsIn(slack.Messages[first.Reference!]).Select(button => button.Action).ShouldBe(["open"]);
        ButtonsIn(slack.Messages[second.Reference!]).Select(button => button.Action).ShouldBe(["approve", "reject", "changes", "open"]);
    }

    [Fact]
    public async Task Comment_leaves_the_vote_buttons_and_earlier_comments_where_they_are()
    {
        var asked = (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:#releases"))).ShouldBeOfType<SendResult.Delivered>();
        foreach (var comment in new[] { "First.", "Second." })
        {
            var commented = Messages.Pending(null, new ApprovalCommand.AddComment(Messages.Requester, comment));
            var sent = await SendAsync(Messages.About(commented, MessageTemplates.Progress, asked.Reference, "channel:#releases"));
            sent.ShouldBe(asked, "the outcome goes where the buttons are");
        }

        ButtonsIn(slack.Messages[asked.Reference!]).Select(button => button.Action).ShouldBe(["approve", "reject", "changes", "open"]);
        slack.Messages.Count.ShouldBe(3);
        slack.CallsOf("chat.update").ShouldBeEmpty();
    }

    [Theory]
    [InlineData("ann", "dm:ann@example.com", false, false, "1 of 2: ann@example.com approved. Waiting for bob")]
    [InlineData("bob", "dm:bob@example.com", true, true, "Your approval is needed")]
    [InlineData("eve", "dm:eve@example.com", false, false, "Approval requested")]
    [InlineData("ann", "channel:#releases", false, true, "Your approval is needed")]
    public async Task Update_after_a_vote_shows_the_present_state_and_leaves_vote_buttons_only_where_somebody_can_vote(
        string person, string destination, bool isAsked, bool hasButtons, string text)
    {
        slack.Add("eve@example.com", "U0EVE");
        var request = Messages.About(Messages.Pending(Messages.RequestOfBoth), destination: destination, recipient: $"user:{person}@example.com");
        var asked = (await SendAsync(request)).ShouldBeOfType<SendResult.Delivered>();

        (await SendAsync(request with { Approval = Messages.ApprovedByAnn(), Reference = asked.Reference, UpdateOnly = true, IsVoteRequest = isAsked })).ShouldBe(asked);

        slack.CallsOf("chat.postMessage").Count().ShouldBe(1);
        var shown = slack.Messages[asked.Reference!];
        ButtonsIn(shown).Select(button => button.Action).ShouldBe(hasButtons ? ["approve", "reject", "changes", "open"] : ["open"]);
        shown.ToString().ShouldContain(text);
    }

    [Fact]
    public async Task Vote_outside_Slack_updates_the_messages_of_everybody_who_was_asked()
    {
        await RunNodeAsync(async node =>
        {
            var request = SomeRequests.OfAnn("slack") with { Stages = [new Stage("review", [new Rule([SomeRequests.Ann.Self, SomeRequests.Bob.Self], 2)])] };
            var id = await node.CreateAsync(request);
            await Eventually.Async(() => VoteButtonsOf("ANN") == 1 && VoteButtonsOf("BOB") == 1);
            await node.AskAsync(id, Some.Approve(SomeRequests.Ann));
            await Eventually.Async(() => VoteButtonsOf("ANN") == 0, because: "the message of who has voted still asks");
            await Eventually.Async(
                () => MessagesTo("BOB").Single().ToString().Contains("approved. Waiting for bob@example.com.", StringComparison.Ordinal),
                because: "his message still waits on her");
            VoteButtonsOf("BOB").ShouldBe(1);
            await node.AskAsync(id, Some.Retract(SomeRequests.Ann));
            await Eventually.Async(() => VoteButtonsOf("ANN") == 1, because: "she can vote again");
        });
    }

    [Fact]
    public async Task Message_that_an_operator_sends_again_has_the_only_vote_buttons_until_the_decision()
    {
        await RunNodeAsync(async node =>
        {
            var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "slack"));
            await Eventually.Async(() => VoteButtonsOf("ANN") == 1 && VoteButtonsOf("BOB") == 1);
            await node.AskAsync(id, new ApprovalCommand.Delegate(SomeRequests.Bob, SomeRequests.Ann.Self, null));
            var first = (await node.LogAsync(id, all => all.Count(delivery => delivery is { Recipient: "user:ann@example.com", Status: DeliveryStatus.Sent }) == 2))
                .First(delivery => delivery.Recipient == "user:ann@example.com");
            await Eventually.Async(() => VoteButtonsOf("ANN") == 1 && VoteButtonsOf("BOB") == 0);

            await node.RetryAsync(first.Id);
            await node.LogAsync(id, all => all.Any(delivery => delivery.Id == first.Id && delivery is { Status: DeliveryStatus.Sent, Attempts: 2 }));
            MessagesTo("ANN").Count().ShouldBe(3);
            VoteButtonsOf("ANN").ShouldBe(1);

            await node.AskAsync(id, Some.Cancel());
            await Eventually.Async(() => VoteButtonsOf("ANN") == 0, because: "a message still asks after the decision");
        });
    }

    [Fact]
    public async Task Person_who_is_only_informed_gets_no_vote_buttons()
    {
        slack.Add("ci@example.com", "U0CI");
        var message = Messages.About(Messages.Pending(), MessageTemplates.Escalated, destination: "dm:ci@example.com", recipient: Messages.Requester.Self.Text);
        var direct = (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();
        ButtonsIn(slack.Messages[direct.Reference!]).Select(button => button.Action).ShouldBe(["open"]);
        var shared = (await SendAsync(message with { Destination = "channel:#releases" })).ShouldBeOfType<SendResult.Delivered>();
        ButtonsIn(slack.Messages[shared.Reference!]).Select(button => button.Action).ShouldBe(
            ["approve", "reject", "changes", "open"], "others there may vote");
    }

    [Fact]
    public async Task Digest_has_no_message_reference()
    {
        var message = Messages.About(Messages.Pending(), MessageTemplates.Digest, destination: "dm:ann@example.com");
        (await SendAsync(message with { Digest = [Messages.About(Messages.Pending()), message] })).ShouldBe(new SendResult.Delivered());
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Long_texts_stay_within_the_limits_of_Slack()
    {
        var wide = new string('<', 200);
        var approval = Messages.Pending(Messages.Request with
        {
            Title = wide,
            Description = string.Concat(Enumerable.Repeat("<&>👩‍👩‍👧‍👦", 3000)),
            WorkflowId = wide,
            Context = new Domain.Json.RawJson(JsonSerializer.Serialize(Enumerable.Range(0, 30).ToDictionary(i => wide + i, _ => wide, StringComparer.Ordinal))),
        });
        foreach (var template in MessageTemplates.All)
        {
            var message = Messages.About(approval, template, destination: "channel:#releases");
            if (template == MessageTemplates.Digest)
                message = message with { Digest = [.. Enumerable.Range(0, 200).Select(_ => Messages.About(approval))] };
            (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>(template);
        }
    }

    [Fact]
    public async Task Incoming_webhook_posts_requests_and_sends_no_updates()
    {
        var options = new SlackOptions { WebhookUrl = slack.WebhookUrl };
        (await SendAsync(Messages.About(Messages.Pending(), destination: "webhook"), options)).ShouldBe(new SendResult.Delivered());
        (await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, destination: "webhook") with { UpdateOnly = true }, options)).ShouldBe(new SendResult.Delivered());
        var posted = slack.Calls.Single().Body;
        ButtonsIn(posted).Select(button => button.Action).ShouldBe(["open"], "without a token nobody could be asked who pressed");
    }

    [Fact]
    public async Task Removed_webhook_disables_its_destination()
    {
        slack.Failing["webhook"] = (404, "no_service", null);
        (await SendAsync(Messages.About(Messages.Pending(), destination: "webhook"), new SlackOptions { WebhookUrl = slack.WebhookUrl }))
            .ShouldBeOfType<SendResult.GiveUp>().DisablesDestination.ShouldBeTrue();
    }

    [Theory]
    [InlineData("user:ann@example.com", null, "dm:ann@example.com")]
    [InlineData("user:ann", null, "channel:#approvals")]
    [InlineData("group:security", "#security", "channel:#security")]
    [InlineData("group:security", null, "channel:#approvals")]
    [InlineData("role:approver", null, "channel:#approvals")]
    [InlineData("callback:x", null, null)]
    public void Destination_is_a_direct_message_or_a_channel(string recipient, string? groupChannel, string? place)
    {
        var api = new SlackApi(Options(), HttpClients.Factory());
        using var cache = new MemoryCache(new MemoryCacheOptions());
        var directory = new SlackUserDirectory(api, cache);
        var channel = new SlackChannel(Options(), directory, null!);
        var parsed = new Recipient(recipient, groupChannel is null ? null : GroupAddresses.Of(("slack", groupChannel)));
        channel.DestinationsOf(parsed).ShouldBe(place is null ? [] : [place]);
    }

    [Fact]
    public void Request_for_every_approver_has_no_destination_with_a_bot_token_by_default()
    {
        new SlackOptions().MembersAreApprovers.ShouldBeFalse();
        SlackDestination.Of(new Recipient("role:approver"), new SlackOptions { WebhookUrl = new Uri("https://hooks.example.com/") }).ShouldBe(["webhook"]);
        SlackDestination.Of(new Recipient("role:approver"), new SlackOptions { BotToken = "x" }).ShouldBeEmpty();
    }

    /// <summary>The errors that Slack's reference lists for the methods and the webhooks that we call, by what must follow.</summary>
    [Theory]
    [InlineData("wait", "ratelimited rate_limited message_limit_exceeded")]
    [InlineData("outage", "invalid_auth not_authed account_inactive token_revoked token_expired two_factor_setup_required not_allowed_token_type is_bot enterprise_is_restricted")]
    [InlineData("outage", "missing_scope no_permission access_denied accesslimited app_access_restricted ekm_access_denied team_access_not_granted action_prohibited messages_tab_disabled")]
    [InlineData("outage", "not_in_channel restricted_action restricted_action_read_only_channel restricted_action_thread_only_channel posting_to_general_channel_denied channel_not_found")]
    [InlineData("outage", "restricted_action_non_threadable_channel restricted_action_thread_locked team_not_found org_login_required team_added_to_org external_channel_migrating")]
    [InlineData("try later", "fatal_error internal_error service_unavailable request_timeout update_failed unknown_method streaming_state_conflict something_new")]
    [InlineData("give up", "is_archived channel_is_archived user_not_found users_not_found user_disabled user_not_visible user_not_in_channel cannot_dm_bot user_is_restricted")]
    [InlineData("give up", "invalid_user_combination message_not_found cant_update_message edit_window_closed is_inactive block_mismatch")]
    [InlineData("give up", "invalid_blocks invalid_blocks_format msg_too_long msg_blocks_too_long no_text invalid_arguments invalid_arg_name invalid_array_arg invalid_payload invalid_json")]
    [InlineData("give up", "invalid_charset invalid_form_data invalid_post_type missing_post_type too_many_attachments invalid_attachments attachment_payload_limit_exceeded")]
    [InlineData("give up", "markdown_text_conflict invalid_metadata_format invalid_metadata_schema metadata_too_large metadata_must_be_sent_from_app method_deprecated deprecated_endpoint")]
    [InlineData("disable", "no_service no_service_id no_team team_disabled invalid_token")]
    public void Error_code_determines_the_result(string follows, string errors)
    {
        foreach (var error in errors.Split(' '))
        {
            (SlackStatusClassifier.Classify(error, 200, null) switch
            {
                SendResult.TryLater { IsRateLimited: true } => "wait",
                SendResult.TryLater { IsOutage: true } => "outage",
                SendResult.TryLater => "try later",
                SendResult.GiveUp { DisablesDestination: true } => "disable",
                _ => "give up",
            }).ShouldBe(follows, error);
        }
    }

    [Theory]
    [InlineData(302, typeof(SendResult.GiveUp))]
    [InlineData(400, typeof(SendResult.GiveUp))]
    [InlineData(404, typeof(SendResult.GiveUp))]
    [InlineData(408, typeof(SendResult.TryLater))]
    [InlineData(425, typeof(SendResult.TryLater))]
    [InlineData(429, typeof(SendResult.TryLater))]
    [InlineData(500, typeof(SendResult.TryLater))]
    [InlineData(503, typeof(SendResult.TryLater))]
    public void Status_determines_the_result_of_an_unknown_error(int status, Type meaning) => SlackStatusClassifier.Classify("something_new", status, null).ShouldBeOfType(meaning);

    [Fact]
    public void Unknown_channel_may_be_a_private_one_to_which_the_app_was_not_invited_unless_a_webhook_says_it()
    {
        SlackStatusClassifier.Classify("channel_not_found", 200, null).ShouldBeOfType<SendResult.TryLater>().Reason.ShouldContain("invite the app");
        SlackStatusClassifier.Classify("channel_not_found", 404, null).ShouldBeOfType<SendResult.GiveUp>();
    }

    [Fact]
    public async Task Retry_delay_is_taken_from_a_rate_limit_answer()
    {
        slack.Failing["chat.postMessage"] = (429, "ratelimited", 37);
        (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:#releases"))).ShouldBeOfType<SendResult.TryLater>().RetryAfter.ShouldBe(TimeSpan.FromSeconds(37));
        slack.Failing["chat.postMessage"] = (502, "bad_gateway", null);
        (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:#releases"))).ShouldBeOfType<SendResult.TryLater>();
        slack.Failing.Clear();
        (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:nowhere"))).ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBeTrue();
        (await SendAsync(Messages.About(Messages.Pending(), destination: "dm:nobody@example.com"))).ShouldBeOfType<SendResult.GiveUp>();
        (await SendAsync(Messages.About(Messages.Pending(), destination: "channel:#releases"), new SlackOptions { BotToken = "wrong", BaseUrl = slack.Url })).ShouldBeOfType<SendResult.TryLater>();
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(299, true)]
    [InlineData(300, true)]
    [InlineData(-300, true)]
    [InlineData(301, false)]
    [InlineData(-301, false)]
    public void Signature_is_valid_for_five_minutes(int age, bool valid)
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
        var timestamp = (now.ToUnixTimeSeconds() - age).ToString(System.Globalization.CultureInfo.InvariantCulture);
        var body = "payload=x"u8.ToArray();
        SlackSignature.IsValid(FakeSlack.Secret, timestamp, body, SlackSignature.Of(FakeSlack.Secret, timestamp, body), now).ShouldBe(valid);
    }

    [Fact]
    public void Signature_matches_the_example_in_the_documentation_of_Slack()
    {
        // The example in Slack's guide to verifying requests.
        const string body = "token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text=&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c";
        SlackSignature.Of("8f742231b10e8888abcd99yyyzzz85a5", "1531420618", Encoding.UTF8.GetBytes(body))
            .ShouldBe("v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503");
    }

    [Theory]
    [InlineData(null, "v0=x")]
    [InlineData("", "v0=x")]
    [InlineData("1800000000", null)]
    [InlineData("1800000000", "")]
    [InlineData("1800000000", "v0=")]
    [InlineData("1800000000", "v1=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503")]
    [InlineData("1800000000.0", "v0=x")]
    [InlineData("-1800000000", "v0=x")]
    [InlineData("99999999999999999999", "v0=x")]
    public void Malformed_signature_is_refused(string? timestamp, string? signature) =>
        SlackSignature.IsValid(FakeSlack.Secret, timestamp, "payload=x"u8, signature, DateTimeOffset.FromUnixTimeSeconds(1_800_000_000)).ShouldBeFalse();

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"type":"block_actions"}""")]
    [InlineData("""{"type":"block_actions","actions":[]}""")]
    [InlineData("""{"type":"block_actions","actions":[{"action_id":"open"}],"user":{"id":"U1"}}""")]
    [InlineData("""{"type":"block_actions","actions":[{"action_id":"approve","value":"x.1"}],"user":{"id":"U1"},"trigger_id":"t","channel":{"id":"C1"},"container":{"message_ts":"1"}}""")]
    [InlineData("""{"type":"block_actions","actions":[{"action_id":"approve","value":7}],"user":"U1"}""")]
    [InlineData("""{"type":"view_submission","view":{"callback_id":"reject","private_metadata":"x"}}""")]
    [InlineData("""{"type":"view_closed"}""")]
    [InlineData("""{"type":7}""")]
    public void Unknown_interaction_is_ignored(string payload) => SlackInteraction.Parse(payload).ShouldBeNull();

    /// <param name="templates">The directory of the operator's own templates; null: none.</param>
    private Task<SendResult> SendAsync(OutgoingMessage message, SlackOptions? options = null, string? templates = null) =>
        WithChannelAsync(options ?? Options(), channel => channel.SendAsync(message, CancellationToken.None), templates);

    private static async Task<T> WithChannelAsync<T>(SlackOptions options, Func<SlackChannel, Task<T>> use, string? templates = null)
    {
        var api = new SlackApi(options, HttpClients.Factory());
        using var cache = new MemoryCache(new MemoryCacheOptions());
        var directory = new SlackUserDirectory(api, cache);
        var store = new TemplateStore(templates, TimeProvider.System, NullLogger<TemplateStore>.Instance);
        return await use(new SlackChannel(options, directory, new SlackMessenger(options, new ChannelsOptions(), api, store, Messages.Links)));
    }

    /// <summary>Runs a node that sends its notifications to the fake Slack.</summary>
    private async Task RunNodeAsync(Func<DeliveryNode, Task> test)
    {
        var database = await Databases.NewAsync(DatabaseOptions.Sqlite);
        await WithChannelAsync(Options(), async channel =>
        {
            var options = new ChannelsOptions { Delivery = DeliveryNode.Patient, Retry = new RetryOptions { Schedule = [.. Enumerable.Repeat(TimeSpan.FromMilliseconds(200), 300)] } };
            await using var node = await DeliveryNode.StartAsync(database, options, [channel]);
            await test(node);
            return true;
        });
        Databases.Remove(database);
    }

    /// <summary>The direct messages to a user, in their present form.</summary>
    private IEnumerable<JsonElement> MessagesTo(string user) =>
        slack.Messages.Where(message => message.Key.StartsWith($"D0{user}/", StringComparison.Ordinal)).Select(message => message.Value);

    /// <summary>How many direct messages to a user have buttons to vote.</summary>
    private int VoteButtonsOf(string user) => MessagesTo(user).Count(message => ButtonsIn(message).Any(button => button.Action == "approve"));

    private SlackOptions Options() => new() { BotToken = FakeSlack.Token, SigningSecret = FakeSlack.Secret, BaseUrl = slack.Url, Channel = "#approvals" };

    private static IEnumerable<(string Action, string? Value)> ButtonsIn(JsonElement message) => message.GetProperty("blocks").EnumerateArray()
        .Where(block => block.GetProperty("type").GetString() == "actions").SelectMany(block => block.GetProperty("elements").EnumerateArray())
        .Select(button => (button.GetProperty("action_id").GetString()!, button.TryGetProperty("value", out var value) ? value.GetString() : null));
}
