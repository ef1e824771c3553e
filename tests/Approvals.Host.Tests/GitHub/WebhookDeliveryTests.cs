using System.Text;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.GitHub;

/// <summary>Which webhook deliveries the service accepts, and which it fetches again.</summary>
[Collection(WithGitHubSite.Name)]
[Trait("Tier", "CI")]
public sealed class WebhookDeliveryTests(GitHubSite site)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    /// <summary>GitHub records status 0 when it receives no response.</summary>
    [MatrixTheory(2)]
    [InlineData(0)]
    [InlineData(302)]
    [InlineData(308)]
    [InlineData(404)]
    public async Task Delivery_without_a_2xx_response_is_fetched_again(int status)
    {
        var run = site.GitHub.Run($"acme/lost-{status}", "8ac41f0");
        run.Waiting["production"] = true;
        await site.GitHub.SendAsync(null, "deployment_protection_rule", site.GitHub.RuleRequested(run, "production"), lostStatus: status);
        var pending = $"/api/approvals/pending?workflowId={Uri.EscapeDataString(run.Repository)}";
        await Eventually.Async(async () => (await site.Service.GetAsync(Root, pending)).Expect(200).Json.GetProperty("items").GetArrayLength() == 1, because: "the event was not fetched");
        site.GitHub.Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task Signature_must_match_the_secret_and_the_body()
    {
        Task<Reply> PostAsync(string secret, string signed) =>
            FakeGitHub.PostAsync(site.Service, "ping", "{}", Guid.NewGuid(), GitHubSignature.Of(secret, Encoding.UTF8.GetBytes(signed)));

        (await PostAsync(FakeGitHub.WebhookSecret, "{}")).Expect(202);
        (await PostAsync(FakeGitHub.WebhookSecret, "{ }")).Expect(401);
        (await PostAsync("another-secret", "{}")).Expect(401);
    }

    [Fact]
    public async Task Unsigned_delivery_is_rejected_when_the_secret_is_empty()
    {
        await using var github = await FakeGitHub.StartAsync();
        await using var service = new Service("sqlite", null, [.. github.SettingsOf().Select(setting => setting.Value == FakeGitHub.WebhookSecret ? (setting.Key, "") : setting)]);
        (await FakeGitHub.PostAsync(service, "ping", "{}", Guid.NewGuid(), signature: null)).Expect(401);
    }
}
