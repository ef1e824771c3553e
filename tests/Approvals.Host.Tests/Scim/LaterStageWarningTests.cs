using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

/// <summary>The only database administrator is also in the team that approves the first stage.</summary>
[Trait("Tier", "CI")]
public sealed class LaterStageWarningTests
{
    private const string Dana = "dana@example.com";
    private const string Tom = "tom@example.com";
    private const string Warning = "Approving now would leave a later stage with too few people who can vote";

    [Fact]
    public async Task Voter_whom_a_later_stage_needs_is_warned_in_every_place()
    {
        await using var slack = await FakeSlack.StartAsync();
        await using var site = BrowserTestHost.Start(
            ("Channels:Default", "in-app"), ("Auth:Scim:Token", ScimClient.Token), ("Channels:Slack:BotToken", FakeSlack.Token),
            ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", slack.Url.ToString()));
        using var http = new HttpClient { BaseAddress = site.Url };
        var directory = new ScimClient(http);
        var danaId = await directory.CreateUserAsync(Dana);
        var tomId = await directory.CreateUserAsync(Tom);
        var administrators = await directory.CreateGroupAsync("dba");
        await directory.AddAsync(await directory.CreateGroupAsync("team"), danaId, tomId);
        await directory.AddAsync(administrators, danaId);
        using var dana = await site.SignedInAsync(Dana, "approver");
        using var tom = await site.SignedInAsync(Tom, "approver");
        using var rita = await site.SignedInAsync("rita@example.com", "requester");
        object[] stages = [StageOf("group:team"), StageOf("group:dba")];
        var created = await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Migrate", stages });
        var id = created.Json.GetProperty("id").GetString()!;
        var page = "/approvals/" + id;

        foreach (var path in new[] { page, page + "/approve", "/embed/cards/" + id, await LinkAsync(site, id) })
            (await dana.GetAsync(path)).Text.ShouldContain(Warning, customMessage: path);
        (await tom.GetAsync(page)).Text.ShouldSatisfyAllConditions(
            text => text.ShouldContain("After your approval, it goes to"), text => text.ShouldNotContain(Warning));
        (await dana.GetAsync($"/api{page}/vote-warning")).Json.GetProperty("warning").GetString()!.ShouldContain(Warning);
        (await tom.GetAsync($"/api{page}/vote-warning")).Json.GetProperty("warning").GetString().ShouldBeNull();

        (string, string)[] bulk = [await dana.FormTokenAsync("/"), ("verdict", "approve"), ("ids", id + ":1")];
        (await dana.PostFormAsync("/approvals/batch", bulk)).Text.ShouldSatisfyAllConditions(
            text => text.ShouldContain(Warning), text => text.ShouldContain("be decided in bulk"));
        (await dana.PostFormAsync("/approvals/batch", [.. bulk, ("confirmed", "yes")])).Text.ShouldContain(Warning);
        await SlackPress.ApproveAsync(site.Services, id, slack.Add(Dana, "U0DANA").Id);
        slack.CallsOf("chat.postEphemeral").ShouldHaveSingleItem().Body.ToString().ShouldContain(Warning);
        (await rita.GetAsync("/api" + page)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);

        await directory.AddAsync(administrators, tomId);
        (await dana.GetAsync(page)).Text.ShouldNotContain(Warning);
    }

    private static object StageOf(string group) => new { rules = new[] { new { from = new[] { group } } } };

    private static async Task<string> LinkAsync(BrowserTestHost site, string id)
    {
        var token = Guid.NewGuid().ToString("N");
        await site.Services.GetRequiredService<IConfirmTokens>().AddAsync(
            ConfirmLinkIssuer.DigestOf(token), new ConfirmToken(Guid.Parse(id), Principal.User(Dana), 1), TimeSpan.FromDays(1), default);
        return "/r/" + token;
    }
}
