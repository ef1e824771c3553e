using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.SignIn;

/// <summary>A person in 300 groups, whose names do not fit into a header, behind the proxies as they are delivered.</summary>
[Trait("Tier", "Release")]
public sealed class HundredsOfGroupsTests
{
    private static readonly string[] Groups = [.. Enumerable.Range(0, 300).Select(number => $"Department {number:000} of the whole company and its subsidiaries")];

    [Theory]
    [InlineData("haproxy")]
    [InlineData("nginx")]
    public async Task Person_signs_in_opens_a_page_and_votes(string program)
    {
        using var proxy = await RunningProxy.PrepareAsync();
        var address = new Uri($"https://127.0.0.1:{proxy.Port}/");
        await using var site = await OidcSite.StartAsync(new { Ann = new { roles = new[] { "requester", "approver" }, groups = Groups } }, ("PublicUrl", address.AbsoluteUri));
        proxy.Start(program, site.Service.Url);
        using var ann = new BrowserClient(address, proxy.Certificate);
        await Eventually.Async(async () => await IsThereAsync(ann), because: $"{program} did not answer");

        var signedIn = await ann.GetAsync(await site.AtProviderAsync(ann, "Ann"));
        signedIn.Status.ShouldBe(302, signedIn.Text);
        signedIn.SetCookie("__Host-approvals").ShouldNotBeNull().Length.ShouldBeLessThan(1_000);
        (await ann.GetAsync("/")).Status.ShouldBe(200);

        using var ci = site.Service.Visitor();
        var asked = await ci.SendAsync(
            HttpMethod.Post, "/api/approvals", System.Net.Http.Json.JsonContent.Create(new { title = "Deploy", approvers = new[] { "group:" + Groups[299] } }),
            ("Authorization", "Bearer " + Tokens.Create("ci", ["requester"], [])));
        var page = $"/approvals/{asked.Json.GetProperty("id").GetString()}";
        var opened = await ann.GetAsync(page);
        opened.Status.ShouldBe(200);
        var voted = await ann.PostFormAsync(page + "/approve", [.. FormFields.Of(opened.Text, page + "/decide"), ("confirmed", "yes")], ("Sec-Fetch-Site", "same-origin"));
        voted.Status.ShouldBeLessThan(400, voted.Text);
        (await ann.GetAsync("/api" + page)).Json.GetProperty("status").GetString().ShouldBe("approved");
    }

    private static async Task<bool> IsThereAsync(BrowserClient client)
    {
        try
        {
            return (await client.GetAsync("/health/ready")).Status == 200;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
