using System.Diagnostics;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Collection(WithLocalSite.Name)]
public sealed class DeviceFlowTests(SharedLocalSite shared)
{
    public static TheoryData<string> Databases => Providers;

    private string Ann { get; } = Unique.Email("ann");

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Code_gives_one_token_and_only_after_a_person_has_confirmed_it(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var ann = await site.JoinAsync(Ann);
        var device = await DeviceClient.StartAsync(site.Host, "vote");
        var typed = device with { UserCode = " " + device.UserCode.ToLowerInvariant().Replace('-', ' ') };

        var question = await typed.AnswerAsync(ann, "");
        question.Text.ShouldContain("&lt;b&gt;laptop");
        question.Text.ShouldContain("Can vote, delegate");
        (await device.ErrorAsync()).ShouldBe("authorization_pending");
        (await typed.AnswerAsync(ann, "confirm")).Status.ShouldBe(303);

        var polls = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => device.PollAsync()));
        var token = polls.Where(poll => poll.Status == 200).ShouldHaveSingleItem();
        token.Header("Cache-Control").ShouldBe("no-store");
        var me = await site.CallAsync(token.Json.GetProperty("access_token").ToString(), HttpMethod.Get, "/api/me");
        me.Json.GetProperty("principal").GetString().ShouldBe("user:" + Ann);
        (await device.ErrorAsync()).ShouldBe("invalid_grant");
        (await device.AnswerAsync(ann, "confirm")).Status.ShouldBe(422);
        (await ann.GetAsync("/settings")).Text.ShouldContain("CLI on &lt;b&gt;laptop&lt;/b&gt; (allows vote)");

        var denied = await DeviceClient.StartAsync(site.Host);
        (await denied.AnswerAsync(ann, "deny")).Status.ShouldBe(303);
        (await denied.AnswerAsync(ann, "confirm")).Status.ShouldBe(422);
        (await denied.ErrorAsync()).ShouldBe("access_denied");

        var late = await DeviceClient.StartAsync(site.Host);
        await site.AgeAsync("device_codes", "expires_at", TimeSpan.FromMinutes(11));
        (await late.AnswerAsync(ann, "confirm")).Status.ShouldBe(422);
        (await late.ErrorAsync()).ShouldBe("expired_token");
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("::1", false)]
    [InlineData("192.0.2.7", true)]
    public async Task Warning_appears_only_for_a_CLI_on_another_machine(string address, bool warns)
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        var device = await DeviceClient.StartAsync(site.Host);
        await site.SqlAsync($"UPDATE device_codes SET address = '{address}'");

        var question = await device.AnswerAsync(ann, "");

        question.Text.ShouldContain(address);
        question.Text.Contains("different IP address", StringComparison.Ordinal).ShouldBe(warns);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Guesses_are_limited()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        var device = await DeviceClient.StartAsync(site.Host);
        var guess = new DeviceClient(site.Host, "guessed", "BCDF-GHJK");

        (await guess.AnswerAsync(ann, "confirm")).Status.ShouldBe(422);
        (await guess.ErrorAsync()).ShouldBe("invalid_grant");
        var answers = await Task.WhenAll(Enumerable.Range(0, 40).Select(_ => guess.AnswerAsync(ann, "confirm")));
        var polls = await Task.WhenAll(Enumerable.Range(0, 40).Select(_ => guess.PollAsync()));

        answers.Select(answer => answer.Status).Distinct().Order().ShouldBe([422, 429]);
        polls.Select(answer => answer.Status).Distinct().Order().ShouldBe([400, 429]);
        (await device.ErrorAsync()).ShouldBe("authorization_pending", "wrong codes must not stop the other programs of a network");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Token_for_administration_needs_a_recent_sign_in_and_counts_as_one_for_ten_minutes()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        var token = await DeviceClient.SignInAsync(site.Host, ann, "admin");
        var key = new { name = "ci", roles = new[] { "requester" } };
        (await site.CallAsync(token, HttpMethod.Post, "/api/keys", key)).Status.ShouldBe(201);

        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));

        await Eventually.Async(async () => (await site.CallAsync(token, HttpMethod.Post, "/api/keys", key)).Status == 403);
        (await site.CallAsync(token, HttpMethod.Post, "/api/keys", key)).Text.ShouldContain("approvals login --allow admin");
        (await (await DeviceClient.StartAsync(site.Host, "admin")).AnswerAsync(ann, "confirm")).Status.ShouldBe(403);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Certified_client_completes_the_flow()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        using var client = Process.Start(new ProcessStartInfo("node", ["device-client.mjs", site.Host.Url.AbsoluteUri])
        {
            WorkingDirectory = Repository.PathOf("tests/npm"),
            UseShellExecute = false,
            RedirectStandardOutput = true,
        })!;

        var code = (await client.StandardOutput.ReadLineAsync()).ShouldNotBeNull();
        (await new DeviceClient(site.Host, "", code).AnswerAsync(ann, "confirm")).Status.ShouldBe(303);

        (await client.StandardOutput.ReadToEndAsync()).ShouldBe($"vote user:{Ann}\n");
    }
}
