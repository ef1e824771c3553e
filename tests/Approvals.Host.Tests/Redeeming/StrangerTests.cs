using Approvals.Testing;

namespace Approvals.Host.Tests.Redeeming;

/// <summary>Programs of others open a path for a token of an approved run. Apache has the settings of the manual.</summary>
[Trait("Tier", "Release")]
public sealed class StrangerTests(TrustedIssuer issuer) : IClassFixture<TrustedIssuer>
{
    [Theory]
    [InlineData("apache")]
    [InlineData("jose")]
    [InlineData("asp.net")]
    public async Task Path_opens_only_for_the_token_of_a_run_that_people_approved_under_its_policy(string name)
    {
        var stranger = issuer.Strangers[name];
        await issuer.PutPolicyAsync();
        await issuer.PutPolicyAsync("staging-deploy");
        (await stranger.OpensAsync(null)).ShouldBeFalse("without a token");
        var approved = await issuer.ApprovedAsync();
        (await stranger.OpensAsync(await issuer.TokenAsync(approved))).ShouldBeTrue();

        (await stranger.OpensAsync(await issuer.TokenAsync(approved, "elsewhere"))).ShouldBeFalse("for another audience");
        (await stranger.OpensAsync(await issuer.TokenAsync(await issuer.ApprovedAsync("staging-deploy")))).ShouldBeFalse("for another policy");
        await issuer.PutPolicyAsync(approvesAtTimeout: true);
        (await stranger.OpensAsync(await issuer.TokenAsync(await issuer.ApprovedAsync(byTime: true)))).ShouldBeFalse("approved by a time-out");
        await issuer.PutPolicyAsync();
    }

    [Fact]
    public async Task Path_closes_when_the_token_ends()
    {
        await issuer.PutPolicyAsync();
        var lasting = await issuer.TokenAsync(await issuer.ApprovedAsync());
        (await OpensEverywhereAsync(lasting)).ShouldBeTrue();
        await issuer.PutPolicyAsync(validForMs: 6_000);
        var brief = await issuer.TokenAsync(await issuer.ApprovedAsync());
        (await OpensEverywhereAsync(brief)).ShouldBeTrue();
        foreach (var (name, stranger) in issuer.Strangers)
            await Eventually.Async(async () => !await stranger.OpensAsync(brief), because: $"{name} accepts a token that has ended");
        (await OpensEverywhereAsync(lasting)).ShouldBeTrue();
        await issuer.PutPolicyAsync();
    }

    private async Task<bool> OpensEverywhereAsync(string token) =>
        (await Task.WhenAll(issuer.Strangers.Values.Select(stranger => stranger.OpensAsync(token)))).All(isOpen => isOpen);
}
