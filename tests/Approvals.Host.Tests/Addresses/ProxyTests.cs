using System.Text.Json;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Addresses;

/// <summary>Which proxies may state the address of the caller.</summary>
public sealed class ProxyTests
{
    [MatrixTheory]
    [InlineData(null, "127.0.0.1")]
    [InlineData("10.0.0.0/8", "127.0.0.1")]
    [InlineData("127.0.0.0/8", "203.0.113.7")]
    [InlineData("127.0.0.1", "203.0.113.7")]
    public async Task X_Forwarded_For_counts_only_from_known_proxies(string? known, string address)
    {
        await using var site = known is null ? BrowserTestHost.Start() : BrowserTestHost.Start(("Proxies:Known:0", known));
        (await AddressInAuditAsync(site, "198.51.100.9, 203.0.113.7")).ShouldBe(address, "what the caller wrote into the header itself never counts");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task X_Forwarded_For_is_followed_through_a_chain_of_known_proxies() =>
        (await WithChain("127.0.0.1, 10.0.0.0/8", "203.0.113.7, 10.1.2.3")).ShouldBe("203.0.113.7");

    [Fact]
    public void Configuration_error_names_an_invalid_proxy_address() =>
        Settings.Faults(("Proxies:Known:0", "my-proxy")).ShouldBe(["Proxies:Known has an invalid value: 'my-proxy'. Expected an IP address such as 10.0.0.7 or a CIDR range such as 10.0.0.0/8."]);

    private static async Task<string?> WithChain(string known, string forwarded)
    {
        await using var site = BrowserTestHost.Start(("Proxies:Known", known));
        return await AddressInAuditAsync(site, forwarded);
    }

    private static async Task<string?> AddressInAuditAsync(BrowserTestHost site, string forwarded)
    {
        using var client = site.Visitor();
        var bearer = ("Authorization", "Bearer " + Testing.Tokens.Create("ci@company.com", ["requester", "auditor"], []));
        var asked = await client.SendAsync(
            HttpMethod.Post, "/api/approvals", System.Net.Http.Json.JsonContent.Create(new { title = "Deploy" }), bearer, ("X-Forwarded-For", forwarded));
        asked.Status.ShouldBe(201, asked.Text);
        var audit = await client.GetAsync($"/api/approvals/{asked.Json.GetProperty("id")}/audit", bearer);
        return JsonElement.Parse(audit.Json.GetProperty("items")[0].GetProperty("payload").GetString()!).GetProperty("address").GetString();
    }
}
