using Approvals.Channels.Discord;
using Approvals.Channels.Teams;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests;

public sealed class ChatWebhooksTests
{
    private static readonly Uri Shared = new("https://chat.example.com/shared");
    private static readonly Uri Own = new("https://chat.example.com/own");

    [Theory]
    [InlineData("group:ops", "group:ops")]
    [InlineData("group:sre", "group:ops")]
    [InlineData("group:legal", "workflow")]
    [InlineData("group:other", "workflow")]
    [InlineData("user:ops", "workflow")]
    public void Groups_with_the_same_URL_share_a_destination_and_others_use_the_shared_webhook(string recipient, string destination)
    {
        var webhooks = new TeamsOptions { WebhookUrl = Shared }.Webhooks(
            new Dictionary<Principal, Uri> { [Principal.Group("sre")] = Own, [Principal.Group("ops")] = Own, [Principal.Group("legal")] = Shared });
        webhooks.DestinationsOf(new Recipient(recipient)).ShouldBe([destination]);
        webhooks.UrlOf(destination).ShouldBe(destination == "workflow" ? Shared : Own);
    }

    [Theory]
    [InlineData("teams")]
    [InlineData("discord")]
    public async Task Message_for_a_group_goes_to_its_webhook_without_a_shared_one(string name)
    {
        await using var receiver = await Receiver.StartAsync();
        var groups = new Dictionary<Principal, GroupOptions> { [Principal.Group("ops")] = GroupAddresses.Of((name, receiver.Url.AbsoluteUri)) };
        var (options, templates) = (new ChannelsOptions { Groups = groups }, new TemplateStore(null, TimeProvider.System, NullLogger<TemplateStore>.Instance));
        var webhooks = ChannelTypes.Find(name).ShouldBeAssignableTo<ChatChannelType>()!.WebhooksOf(options);
        IChannel channel = name == "teams"
            ? new TeamsChannel(webhooks, templates, Messages.Links, HttpClients.Factory(), TimeProvider.System)
            : new DiscordChannel(webhooks, templates, Messages.Links, HttpClients.Factory(), TimeProvider.System);

        channel.DestinationsOf(new Recipient("user:ann")).ShouldBeEmpty();
        (await channel.SendAsync(Messages.About(Messages.Pending(), destination: "group:ops"), default)).ShouldBeOfType<SendResult.Delivered>();
        (await channel.SendAsync(Messages.About(Messages.Pending(), destination: "group:removed"), default)).ShouldBeOfType<SendResult.GiveUp>();
        receiver.Calls.ShouldHaveSingleItem();
    }
}
