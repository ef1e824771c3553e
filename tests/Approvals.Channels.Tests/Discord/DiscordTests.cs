using System.Text.Json;
using Approvals.Channels.Discord;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Discord;

public sealed class DiscordTests : IAsyncLifetime
{
    private FakeDiscord discord = null!;

    public async Task InitializeAsync() => discord = await FakeDiscord.StartAsync();

    public async Task DisposeAsync()
    {
        discord.Faults.ShouldBeEmpty("the fake found a call that Discord's reference forbids");
        await discord.DisposeAsync();
    }

    [Fact]
    public async Task Request_is_an_embed_that_links_to_its_page()
    {
        var message = Messages.About(Messages.Pending());
        var sent = (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        discord.Calls.ShouldBe(["POST?wait=true"]);
        var card = discord.Messages[sent.Reference!].GetProperty("embeds")[0];
        card.GetProperty("title").GetString().ShouldBe("Deploy payments 4.7.11 to production");
        card.GetProperty("url").GetString().ShouldBe($"https://approvals.example.com/approvals/{message.ApprovalId}");
        card.GetProperty("description").GetString().ShouldBe("All checks are green.\nThe migration can be rolled back.");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    public async Task Minimal_message_has_the_escaped_title_and_a_link(int digestOf)
    {
        var message = Messages.Minimal(digestOf);
        (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        var posted = discord.Messages.Values.Single();
        Messages.ShouldBeMinimal(posted.ToString(), message);
        posted.GetProperty("embeds")[0].GetProperty("title").GetString().ShouldStartWith(digestOf == 0 ? @"Deploy \<b\>&\</b\> \*now\*" : @"\*\*");
    }

    [Fact]
    public async Task Decision_is_shown_in_every_earlier_message_that_asked_for_a_vote()
    {
        var asked = await SendAsync(Messages.About(Messages.Pending()));
        var reminded = await SendAsync(Messages.About(Messages.Pending(), MessageTemplates.Reminder, ReferenceOf(asked)));
        var commented = await SendAsync(Messages.About(Messages.Pending(), MessageTemplates.Progress, ReferenceOf(reminded)));
        ReferenceOf(commented).ShouldBe(ReferenceOf(reminded), "a comment is still one after the decision");

        var corrected = await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, ReferenceOf(commented)) with { UpdateOnly = true });

        corrected.ShouldBe(commented);
        discord.Messages.Count.ShouldBe(3, "a correction says nothing new");
        var ids = ReferenceOf(commented).Split(',');
        ids.Length.ShouldBe(2);
        ids.Select(id => discord.Messages[id].GetProperty("content").GetString()).ShouldBe(["Rejected", "Rejected"]);
        discord.Messages[ids[0]].ToString().ShouldContain("Not on a Friday.");
    }

    [Fact]
    public async Task Vote_is_shown_in_the_message_that_asked_for_it()
    {
        var asked = await SendAsync(Messages.About(Messages.Pending(Messages.RequestOfBoth)));
        FieldOf("Progress").ShouldContain("Waiting for ann");
        (await SendAsync(Messages.About(Messages.ApprovedByAnn(), reference: ReferenceOf(asked)) with { UpdateOnly = true })).ShouldBe(asked);
        FieldOf("Progress").ShouldContain("approved. Waiting for bob");

        string FieldOf(string name) => discord.Messages.Values.Single().GetProperty("embeds")[0].GetProperty("fields").EnumerateArray()
            .Single(field => field.GetProperty("name").GetString() == name).GetProperty("value").GetString()!;
    }

    [Fact]
    public async Task News_of_a_decision_is_a_new_message_and_leaves_the_earlier_ones_to_their_update()
    {
        var asked = await SendAsync(Messages.About(Messages.Pending()));
        (await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, ReferenceOf(asked)))).ShouldBe(asked);
        discord.Messages.Values.Select(message => message.GetProperty("content").GetString()).ShouldBe(["Approval needed", "Rejected"], ignoreOrder: true);
    }

    [Fact]
    public async Task Update_that_fails_for_one_message_reaches_the_others()
    {
        var asked = await SendAsync(Messages.About(Messages.Pending()));
        var reminded = await SendAsync(Messages.About(Messages.Pending(), MessageTemplates.Reminder, ReferenceOf(asked)));
        discord.Refusing[ReferenceOf(asked)] = (500, """{"message":"500: Internal Server Error","code":0}""");
        var update = Messages.About(Messages.Rejected(), MessageTemplates.Decided, ReferenceOf(reminded)) with { UpdateOnly = true };
        (await SendAsync(update)).ShouldBeOfType<SendResult.TryLater>();
        discord.Messages.Values.Count(message => message.GetProperty("content").GetString() == "Rejected").ShouldBe(1);
        discord.Refusing.Clear();
        (await SendAsync(update)).ShouldBe(reminded);
        discord.Messages.Values.ShouldAllBe(message => message.GetProperty("content").GetString() == "Rejected");
    }

    [Fact]
    public async Task Update_of_a_deleted_message_counts_as_delivered()
    {
        var asked = await SendAsync(Messages.About(Messages.Pending()));
        discord.Messages.Clear();
        (await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, ReferenceOf(asked)) with { UpdateOnly = true })).ShouldBe(asked);
        discord.Messages.ShouldBeEmpty();
    }

    [Fact]
    public async Task Update_in_an_archived_thread_is_repeated_because_the_next_message_opens_the_thread()
    {
        var asked = await SendAsync(Messages.About(Messages.Pending()));
        discord.IsArchived = true;
        var update = Messages.About(Messages.Rejected(), MessageTemplates.Decided, ReferenceOf(asked)) with { UpdateOnly = true };
        (await SendAsync(update)).ShouldBeOfType<SendResult.TryLater>();
        (await SendAsync(update with { UpdateOnly = false })).ShouldBe(asked);
        (await SendAsync(update)).ShouldBe(asked);
        discord.Messages.Values.Select(message => message.GetProperty("content").GetString()).ShouldBe(["Rejected", "Rejected"]);
    }

    [Theory]
    [InlineData("http://approvals:8080", false)]
    [InlineData("http://localhost:5000", false)]
    [InlineData("http://localhost.:5000", false)]
    [InlineData("http://[::1]:5000", false)]
    [InlineData("https://[2001:db8::1]", false)]
    [InlineData("http://[::ffff:192.0.2.7]:5000", false)]
    [InlineData("https://approvals/team.a", false)]
    [InlineData("http://192.0.2.7:5000", true)]
    [InlineData("https://approvals.example.com", true)]
    [InlineData("https://freigaben.bücher.example", true)]
    public async Task Address_that_Discord_takes_for_no_link_is_given_as_text(string publicUrl, bool isLink)
    {
        var links = new PublicLinks(new Uri(publicUrl));
        foreach (var (approval, template) in new[] { (Messages.Pending(), MessageTemplates.Requested), (Messages.Pending(), MessageTemplates.Progress), (Messages.Rejected(), MessageTemplates.Decided) })
        {
            var message = Messages.About(approval, template);
            discord.Messages.Clear();
            (await SendAsync(message, links: links)).ShouldBeOfType<SendResult.Delivered>();
            var sent = discord.Messages.Values.Single();
            sent.GetProperty("embeds")[0].TryGetProperty("url", out _).ShouldBe(isLink);
            sent.GetProperty("content").GetString()!.EndsWith("\n" + links.Approval(message.ApprovalId), StringComparison.Ordinal).ShouldBe(!isLink);
        }

        var digest = Messages.About(Messages.Pending(), MessageTemplates.Digest);
        (await SendAsync(digest with { Digest = [digest] }, links: links)).ShouldBeOfType<SendResult.Delivered>();
    }

    [Fact]
    public async Task Digest_has_no_message_reference_and_shows_ten_approvals()
    {
        var message = Messages.About(Messages.Pending(), MessageTemplates.Digest);
        (await SendAsync(message with { Digest = [.. Enumerable.Range(0, 12).Select(_ => Messages.About(Messages.Pending()))] })).ShouldBe(new SendResult.Delivered());
        var card = discord.Messages.Values.Single().GetProperty("embeds")[0];
        card.GetProperty("fields").GetArrayLength().ShouldBe(10);
        card.GetProperty("footer").GetProperty("text").GetString().ShouldBe("and 2 more");
    }

    [Fact]
    public async Task Webhook_can_post_to_a_thread()
    {
        var thread = new Uri(discord.WebhookUrl + "?thread_id=1300000000000000001");
        var asked = await SendAsync(Messages.About(Messages.Pending()), thread);
        await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, ReferenceOf(asked)) with { UpdateOnly = true }, thread);
        discord.Calls.ShouldBe(["POST?thread_id=1300000000000000001&wait=true", "PATCH?thread_id=1300000000000000001"]);
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("<&>👩‍👩‍👧‍👦")]
    [InlineData("*")]
    [InlineData("[a](https://example.com/a/long/address) ")]
    public async Task Long_texts_stay_within_the_limits_of_Discord(string part)
    {
        var wide = string.Concat(Enumerable.Repeat(part, 200))[..200];
        var approval = Messages.Pending(Messages.Request with
        {
            Title = wide,
            Description = string.Concat(Enumerable.Repeat(part, 3000)),
            WorkflowId = wide,
            Context = new Domain.Json.RawJson(JsonSerializer.Serialize(Enumerable.Range(0, 30).ToDictionary(i => wide + i, _ => wide, StringComparer.Ordinal))),
        });
        foreach (var template in MessageTemplates.All)
        {
            var message = Messages.About(approval, template) with { Note = wide + wide + wide + wide + wide + wide };
            if (template == MessageTemplates.Digest)
                message = message with { Digest = [.. Enumerable.Range(0, 200).Select(_ => Messages.About(approval))] };
            (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>(template);
        }
    }

    [Theory]
    [InlineData(200, null, typeof(SendResult.Delivered), false)]
    [InlineData(204, null, typeof(SendResult.Delivered), false)]
    [InlineData(302, null, typeof(SendResult.GiveUp), false)]
    [InlineData(400, 50035, typeof(SendResult.GiveUp), false)]
    [InlineData(400, 50083, typeof(SendResult.TryLater), false)]
    [InlineData(401, 50027, typeof(SendResult.GiveUp), true)]
    [InlineData(403, 50013, typeof(SendResult.GiveUp), false)]
    [InlineData(404, 10003, typeof(SendResult.GiveUp), true)]
    [InlineData(404, 10015, typeof(SendResult.GiveUp), true)]
    [InlineData(404, null, typeof(SendResult.GiveUp), false)]
    [InlineData(408, null, typeof(SendResult.TryLater), false)]
    [InlineData(425, null, typeof(SendResult.TryLater), false)]
    [InlineData(429, null, typeof(SendResult.TryLater), false)]
    [InlineData(429, 30046, typeof(SendResult.TryLater), false)]
    [InlineData(500, 0, typeof(SendResult.TryLater), false)]
    [InlineData(502, null, typeof(SendResult.TryLater), false)]
    public void Status_and_error_code_determine_the_result(int status, int? code, Type meaning, bool disables)
    {
        var result = DiscordStatusClassifier.Classify(status, code, null);
        result.ShouldBeOfType(meaning);
        (result is SendResult.GiveUp { DisablesDestination: true }).ShouldBe(disables);
    }

    [Fact]
    public async Task Retry_delay_is_taken_from_a_rate_limit_answer()
    {
        discord.Failing = (429, """{"message":"You are being rate limited.","retry_after":64.57,"global":false}""");
        (await SendAsync(Messages.About(Messages.Pending()))).ShouldBeOfType<SendResult.TryLater>().RetryAfter.ShouldBe(TimeSpan.FromSeconds(64.57));
        discord.Failing = (429, "<html>You are being rate limited</html>");
        (await SendAsync(Messages.About(Messages.Pending()))).ShouldBeOfType<SendResult.TryLater>().RetryAfter.ShouldBeNull();
    }

    [Fact]
    public async Task Deleted_webhook_disables_its_destination() =>
        (await SendAsync(Messages.About(Messages.Pending()), new Uri(discord.WebhookUrl, "/api/webhooks/1/other"))).ShouldBeOfType<SendResult.GiveUp>().DisablesDestination.ShouldBeTrue();

    [Fact]
    public void Channel_is_registered_only_when_it_is_configured()
    {
        NamesIn(new DiscordOptions { WebhookUrl = discord.WebhookUrl }).ShouldBe(["discord"]);
        NamesIn(new DiscordOptions()).ShouldBeEmpty();
        ChannelTypes.Names.ShouldContain("discord");
    }

    private static string ReferenceOf(SendResult result) => result.ShouldBeOfType<SendResult.Delivered>().Reference.ShouldNotBeNull();

    private async Task<SendResult> SendAsync(OutgoingMessage message, Uri? webhook = null, PublicLinks? links = null)
    {
        var options = new DiscordOptions { WebhookUrl = webhook ?? discord.WebhookUrl };
        var channel = new DiscordChannel(options.Webhooks(), new TemplateStore(null, TimeProvider.System, NullLogger<TemplateStore>.Instance), links ?? Messages.Links, HttpClients.Factory(), TimeProvider.System);
        return await channel.SendAsync(message, CancellationToken.None);
    }

    private static IEnumerable<string> NamesIn(DiscordOptions options)
    {
        var collection = new ServiceCollection().AddLogging().AddSingleton(Messages.Links).AddTemplates(null).AddChannelHttpClient();
        new DiscordChannelType().AddServices(collection, new ChannelsOptions { Sections = [options] });
        using var services = collection.BuildServiceProvider();
        return [.. services.GetServices<IChannel>().Select(channel => channel.Name)];
    }
}
