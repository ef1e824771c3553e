using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Email;

/// <summary>Mails over a real Postfix with <c>smtpd_helo_required</c> and <c>reject_non_fqdn_helo_hostname</c>.</summary>
[Trait("Tier", "Release")]
public sealed class StrictServerTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 31, 9, 30, 0, TimeSpan.Zero));
    private PostfixServer postfix = null!;
    private DatabaseOptions database = null!;

    public async Task InitializeAsync() => (postfix, database) = (await PostfixServer.StartAsync(), await Databases.NewAsync(DatabaseOptions.Sqlite));

    public Task DisposeAsync()
    {
        postfix.Dispose();
        Databases.Remove(database);
        return Task.CompletedTask;
    }

    [Fact]
    public async Task Server_that_refuses_short_host_names_takes_mails_without_a_setting_for_the_name()
    {
        await using var transport = new SmtpTransport(postfix.Options(), HttpClients.Factory(), TimeProvider.System);
        await transport.CheckAsync(default);
        await transport.SendAsync(new Mail("<1@example.com>", "ann@example.com", "Größe") { Text = "Grüße\n", Html = "<p>Grüße</p>\n" }, default);
        (await postfix.MailsAsync(1)).ShouldHaveSingleItem().ShouldContain("Message-Id: <1@example.com>", Case.Insensitive);
    }

    [Fact]
    public async Task Mails_wait_while_the_server_refuses_the_name_of_the_service_and_go_out_when_it_is_corrected()
    {
        Guid id;
        await using (var transport = new SmtpTransport(postfix.Options("approvals-0"), HttpClients.Factory(), TimeProvider.System))
        {
            (await Should.ThrowAsync<MailRefusedException>(transport.CheckAsync(default))).Message.ShouldContain("Helo command rejected");
            var channel = new CountingChannel(ChannelOver(transport));
            await using var node = await StartAsync(channel);
            id = await node.CreateAsync(SomeRequests.OfAnn("email") with { TimeoutMs = null });
            // The schedule has fewer attempts.
            await PassAsync(TimeSpan.FromMinutes(1), () => channel.Count > new ChannelsOptions().Retry.Schedule.Count + 1);
            var waiting = (await node.LogAsync(id)).ShouldHaveSingleItem();
            waiting.Status.ShouldBe(DeliveryStatus.Pending);
            waiting.LastError.ShouldNotBeNull().ShouldContain("Helo command rejected");
        }

        await using (var transport = new SmtpTransport(postfix.Options("approvals-0.example.com"), HttpClients.Factory(), TimeProvider.System))
        {
            await using var node = await StartAsync(ChannelOver(transport));
            await PassAsync(TimeSpan.FromMinutes(1), async () => await node.LogAsync(id) is [{ Status: DeliveryStatus.Sent }]);
        }

        (await postfix.MailsAsync(1)).ShouldHaveSingleItem().ShouldContain("from approvals-0.example.com");
    }

    private static EmailChannel ChannelOver(SmtpTransport transport) => new(
        transport, new TemplateStore(null, TimeProvider.System, NullLogger<TemplateStore>.Instance), Messages.Links, new ConfirmLinkIssuer(new EmailOptions(), Messages.Links, new NoTokens()),
        new EmailOptions(), new ChannelsOptions());

    private Task<DeliveryNode> StartAsync(IChannel channel) => DeliveryNode.StartAsync(
        // The clock of the test jumps by more than the usual limits while a mail is sent.
        database, new ChannelsOptions { Delivery = new() { SendTimeout = TimeSpan.FromHours(1), Lease = TimeSpan.FromHours(2) } }, [channel], time);

    private Task PassAsync(TimeSpan step, Func<bool> until) => PassAsync(step, () => Task.FromResult(until()));

    private Task PassAsync(TimeSpan step, Func<Task<bool>> until) => Eventually.Async(
        async () =>
        {
            if (await until())
                return true;
            time.Advance(step);
            return false;
        },
        TimeSpan.FromSeconds(60));

    private sealed class CountingChannel(IChannel channel) : IChannel
    {
        private int count;

        public int Count => Volatile.Read(ref count);

        public string Name => channel.Name;

        public IReadOnlyList<string> DestinationsOf(Recipient recipient) => channel.DestinationsOf(recipient);

        public async Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
        {
            var result = await channel.SendAsync(message, cancellationToken);
            Interlocked.Increment(ref count);
            return result;
        }
    }

    private sealed class NoTokens : IConfirmTokens
    {
        public Task AddAsync(string digest, ConfirmToken token, TimeSpan lifetime, CancellationToken cancellationToken) => Task.CompletedTask;

        public Task<ConfirmToken?> FindAsync(string digest, CancellationToken cancellationToken) => Task.FromResult<ConfirmToken?>(null);

        public Task<bool> RedeemAsync(string digest, CancellationToken cancellationToken) => Task.FromResult(false);
    }
}
