using System.Net;
using Approvals.Application;
using Approvals.Channels.Tests.Support;
using Approvals.Channels.Webhook;
using Approvals.Testing;

namespace Approvals.Channels.Tests.Webhook;

public sealed class PrivateNetworkTests
{
    public static TheoryData<string> Hidden => [.. CaseFile.Lines("ssrf-addresses.txt")];

    public static TheoryData<string> Urls => [.. CaseFile.Lines("ssrf-urls.txt")];

    [Theory]
    [MemberData(nameof(Hidden))]
    public void Private_address_is_not_public(string address) =>
        PublicAddresses.Contains(IPAddress.Parse(address)).ShouldBeFalse();

    [Theory]
    [InlineData("8.8.8.8")]
    [InlineData("1.1.1.1")]
    [InlineData("93.184.216.34")]
    [InlineData("172.15.255.255")]
    [InlineData("172.32.0.1")]
    [InlineData("100.63.255.255")]
    [InlineData("100.128.0.1")]
    [InlineData("192.167.255.255")]
    [InlineData("223.255.255.255")]
    [InlineData("2606:4700:4700::1111")]
    [InlineData("2a00:1450:4001:831::200e")]
    [InlineData("::ffff:8.8.8.8")]
    [InlineData("64:ff9b::5db8:d822")]
    [InlineData("64:ff9b::8.8.8.8")]
    public void Public_address_is_allowed(string address) => PublicAddresses.Contains(IPAddress.Parse(address)).ShouldBeTrue();

    [MatrixTheory(12)]
    [MemberData(nameof(Urls))]
    public async Task Webhook_cannot_reach_this_machine_by_any_spelling_of_a_URL(string template)
    {
        await using var receiver = await Receiver.StartAsync();
        if (!Uri.TryCreate(template.Replace("{port}", receiver.Url.Port.ToString(System.Globalization.CultureInfo.InvariantCulture), StringComparison.Ordinal), UriKind.Absolute, out var url))
            return;
        var options = new WebhookOptions { Url = url };
        var sender = HttpClients.WebhookSender(options, new GuardedConnection(false, LookUpAsync));
        var result = await sender.SendAsync(options.Find("default")!, Guid.NewGuid(), [], CancellationToken.None);
        // Some spellings are host names that do not exist, which is another kind of failure.
        (result is SendResult.GiveUp refused ? refused.Reason : result.ShouldBeOfType<SendResult.TryLater>(template).Reason).ShouldMatch("not a public address|cannot be reached");
        receiver.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Webhook_connects_to_the_address_that_was_checked()
    {
        await using var receiver = await Receiver.StartAsync();
        var lookUps = 0;
        // This name has another address at every look-up, and the second address cannot be reached.
        Task<IPAddress[]> Rebinding(string host, CancellationToken cancellationToken) =>
            Task.FromResult<IPAddress[]>([IPAddress.Parse(++lookUps == 1 ? "127.0.0.1" : "192.0.2.1")]);
        var options = new WebhookOptions { Url = new Uri($"http://rebinding.test:{receiver.Url.Port}/"), AllowPrivateNetworks = true };
        var sender = HttpClients.WebhookSender(options, new GuardedConnection(true, Rebinding));
        (await sender.SendAsync(options.Find("default")!, Guid.NewGuid(), [], CancellationToken.None)).ShouldBeOfType<SendResult.Delivered>();
        lookUps.ShouldBe(1);
        receiver.Calls.Single().Headers["Host"].ShouldStartWith("rebinding.test");
    }

    [Fact]
    public async Task Webhook_connects_to_another_address_of_the_host_when_one_does_not_answer()
    {
        await using var receiver = await Receiver.StartAsync();
        Task<IPAddress[]> Two(string host, CancellationToken cancellationToken) => Task.FromResult<IPAddress[]>([IPAddress.Parse("127.0.0.9"), IPAddress.Loopback]);
        var options = new WebhookOptions { Url = new Uri($"http://two.test:{receiver.Url.Port}/"), AllowPrivateNetworks = true };
        var sender = HttpClients.WebhookSender(options, new GuardedConnection(true, Two));
        (await sender.SendAsync(options.Find("default")!, Guid.NewGuid(), [], CancellationToken.None)).ShouldBeOfType<SendResult.Delivered>();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Webhook_connects_to_another_address_of_the_host_when_others_are_silent()
    {
        await using var receiver = await Receiver.StartAsync();
        using var silent = await SilentHost.StartAsync(new IPEndPoint(IPAddress.Parse("127.0.0.9"), receiver.Url.Port));
        // As many as a balancer in three zones has.
        Task<IPAddress[]> Several(string host, CancellationToken cancellationToken) =>
            Task.FromResult<IPAddress[]>([silent.EndPoint.Address, silent.EndPoint.Address, silent.EndPoint.Address, IPAddress.Loopback]);
        var options = new WebhookOptions { Url = new Uri($"http://several.test:{receiver.Url.Port}/"), AllowPrivateNetworks = true, Timeout = TimeSpan.FromSeconds(20) };
        var sender = HttpClients.WebhookSender(options, new GuardedConnection(true, Several), TimeLimits.Standard);
        (await sender.SendAsync(options.Find("default")!, Guid.NewGuid(), [], CancellationToken.None)).ShouldBeOfType<SendResult.Delivered>();
    }

    private static Task<IPAddress[]> LookUpAsync(string host, CancellationToken cancellationToken) => host switch
    {
        "public-and-private.test" => Addresses("93.184.216.34", "127.0.0.1"),
        "private-and-public.test" => Addresses("127.0.0.1", "93.184.216.34"),
        "rebinding.test" => Addresses("127.0.0.1"),
        "metadata.test" => Addresses("169.254.169.254"),
        "mapped.test" => Addresses("::ffff:127.0.0.1"),
        "nat64.test" => Addresses("64:ff9b::7f00:1"),
        _ => Dns.GetHostAddressesAsync(host, cancellationToken),
    };

    private static Task<IPAddress[]> Addresses(params string[] texts) => Task.FromResult<IPAddress[]>([.. texts.Select(IPAddress.Parse)]);
}
