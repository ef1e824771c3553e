using System.Text.Json;
using Approvals.Channels.Teams;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Teams;

public sealed class TeamsTests : IAsyncLifetime
{
    private Receiver workflow = null!;

    public async Task InitializeAsync() => workflow = await Receiver.StartAsync();

    public async Task DisposeAsync() => await workflow.DisposeAsync();

    [Fact]
    public async Task Workflow_receives_an_adaptive_card_with_a_link()
    {
        workflow.Answer = context =>
        {
            context.Response.StatusCode = 202;
            return Task.CompletedTask;
        };
        var message = Messages.About(Messages.Pending());
        (await SendAsync(message)).ShouldBe(new SendResult.Delivered());

        var sent = JsonElement.Parse(workflow.Calls.Single().Text);
        sent.GetProperty("type").GetString().ShouldBe("message");
        var attachment = sent.GetProperty("attachments").EnumerateArray().Single();
        attachment.GetProperty("contentType").GetString().ShouldBe("application/vnd.microsoft.card.adaptive");
        var card = attachment.GetProperty("content");
        card.GetProperty("type").GetString().ShouldBe("AdaptiveCard");
        card.GetProperty("actions")[0].GetProperty("url").GetString().ShouldBe($"https://approvals.example.com/approvals/{message.ApprovalId}");
        card.ToString().ShouldContain("Deploy payments 4.7.11 to production");
        workflow.Calls.Single().Body.Length.ShouldBeLessThan(28 * 1024, "Teams takes no more");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    public async Task Minimal_message_has_the_title_as_plain_text_and_a_link(int digestOf)
    {
        var message = Messages.Minimal(digestOf);
        (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        Messages.ShouldBeMinimal(workflow.Calls.Single().Text, message);
        var title = JsonElement.Parse(workflow.Calls.Single().Text).GetProperty("attachments")[0].GetProperty("content").GetProperty("body")[1].GetProperty("inlines")[0];
        title.GetProperty("text").GetString().ShouldBe((digestOf == 0 ? message : message.Digest[^1]).Approval.Request.Title);
    }

    [Fact]
    public async Task Digest_of_long_texts_stays_within_the_limit_of_Teams()
    {
        var wide = new string('日', 200);
        var commented = Messages.Pending(Messages.Request with { Title = wide }, new ApprovalCommand.AddComment(Messages.Requester, wide + wide));
        var message = Messages.About(commented, MessageTemplates.Digest);
        await SendAsync(message with { Digest = [.. Enumerable.Repeat(Messages.About(commented, MessageTemplates.Progress), 50)] });
        // A workflow escapes the card once more before Teams measures it, so the body must be smaller than 28 KB.
        workflow.Calls.Single().Body.Length.ShouldBeLessThan(23 * 1024);
        workflow.Calls.Single().Text.ShouldContain("and 40 more");
    }

    public static TheoryData<string> LongDescriptions =>
    [
        string.Concat(Enumerable.Repeat("*日* **日** ", 500)),
        string.Concat(Enumerable.Repeat("[a](https://example.com/a) b ", 500)),
        string.Concat(Enumerable.Repeat("- `\"`\n", 500)),
        string.Concat(Enumerable.Repeat("\u202e", 3000)),
        new string('"', 5000),
    ];

    [Theory]
    [Trait("Tier", "CI")]
    [MemberData(nameof(LongDescriptions))]
    public async Task Card_that_is_too_long_keeps_the_short_facts_and_says_that_there_is_more(string description)
    {
        var wide = new string('日', 200);
        var facts = Enumerable.Range(0, 8).ToDictionary(at => $"{at}{wide}", _ => wide, StringComparer.Ordinal);
        var request = Messages.Request with { Title = wide, Description = description, WorkflowId = wide, Context = new Domain.Json.RawJson(JsonSerializer.Serialize(facts)) };
        var message = Messages.About(Messages.Pending(request));
        (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        var call = workflow.Calls.Single();
        // The workflow passes the card on as a text within other JSON, where quotes and backslashes get another backslash.
        (call.Body.Length + call.Text.Count(sign => sign is '"' or '\\')).ShouldBeLessThanOrEqualTo(28_000);
        call.Text.ShouldContain(wide);
        call.Text.ShouldContain("Requested by: ");
        call.Text.ShouldContain("Deadline: ");
        call.Text.ShouldContain("/approvals/" + message.ApprovalId);
    }

    [Fact]
    public async Task Long_note_is_shortened_with_a_link_to_the_rest()
    {
        var message = Messages.About(Messages.Pending(), MessageTemplates.Undelivered) with { Note = "user:bob@example.com: " + new string('ä', 30_000) };
        await SendAsync(message);
        var card = JsonElement.Parse(workflow.Calls.Single().Text).GetProperty("attachments")[0].GetProperty("content");
        card.GetRawText().Length.ShouldBeInRange(5_000, 28_000);
        card.ToString().ShouldContain("user:bob@example.com: ä");
        var more = card.GetProperty("body").EnumerateArray().Last().GetProperty("inlines")[0];
        more.GetProperty("text").GetString().ShouldBe("This message has been truncated.");
        more.GetProperty("selectAction").GetProperty("url").GetString().ShouldBe($"https://approvals.example.com/approvals/{message.ApprovalId}");
    }

    [Theory]
    [InlineData(200, typeof(SendResult.Delivered))]
    [InlineData(202, typeof(SendResult.Delivered))]
    [InlineData(302, typeof(SendResult.GiveUp))]
    [InlineData(400, typeof(SendResult.GiveUp))]
    [InlineData(401, typeof(SendResult.TryLater))]
    [InlineData(403, typeof(SendResult.TryLater))]
    [InlineData(404, typeof(SendResult.GiveUp))]
    [InlineData(408, typeof(SendResult.TryLater))]
    [InlineData(410, typeof(SendResult.GiveUp))]
    [InlineData(413, typeof(SendResult.GiveUp))]
    [InlineData(425, typeof(SendResult.TryLater))]
    [InlineData(429, typeof(SendResult.TryLater))]
    [InlineData(500, typeof(SendResult.TryLater))]
    [InlineData(502, typeof(SendResult.TryLater))]
    public void Status_determines_the_result(int status, Type meaning) => TeamsStatusClassifier.Classify(status, null).ShouldBeOfType(meaning);

    [Fact]
    public async Task Update_sends_nothing_because_a_card_cannot_be_found_again()
    {
        (await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided) with { UpdateOnly = true })).ShouldBeOfType<SendResult.Delivered>();
        workflow.Calls.ShouldBeEmpty();
    }

    [Fact]
    public void Channel_is_registered_only_when_it_is_configured()
    {
        NamesIn(new TeamsOptions { WebhookUrl = workflow.Url }).ShouldBe(["teams"]);
        NamesIn(new TeamsOptions()).ShouldBeEmpty();
        ChannelTypes.Names.ShouldContain("teams");
    }

    private async Task<SendResult> SendAsync(OutgoingMessage message)
    {
        var channel = new TeamsChannel(new TeamsOptions { WebhookUrl = workflow.Url }.Webhooks(), new TemplateStore(null, TimeProvider.System, NullLogger<TemplateStore>.Instance), Messages.Links, HttpClients.Factory(), TimeProvider.System);
        return await channel.SendAsync(message, CancellationToken.None);
    }

    private static IEnumerable<string> NamesIn(TeamsOptions options)
    {
        var collection = new ServiceCollection().AddLogging().AddSingleton(Messages.Links).AddTemplates(null).AddChannelHttpClient();
        new TeamsChannelType().AddServices(collection, new ChannelsOptions { Sections = [options] });
        using var services = collection.BuildServiceProvider();
        return [.. services.GetServices<IChannel>().Select(channel => channel.Name)];
    }
}
