using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>An operator who causes a policy to fall back, and then votes, appears in the evidence.</summary>
[Trait("Tier", "CI")]
public sealed class FallbackExceptionTests(EvidenceSite site) : IClassFixture<EvidenceSite>
{
    private static readonly string Other = TokenOf("other", "operator");

    [Fact]
    public async Task Operator_clears_the_manager()
    {
        using var meg = await site.JoinAsync(Other, "meg", ["operator", "approver"]);
        using var boss = await site.JoinAsync(Other, "boss", ["operator", "approver"]);
        using var ray = await site.JoinAsync(Other, "ray", ["requester"]);
        await EditAsync(boss, "ray", ("roles", "requester"), ("manager", "boss@example.com"));

        await EditAsync(meg, "ray", ("roles", "requester"), ("manager", ""));

        var id = await ApproveAsFallbackAsync("meg", "manager", requester: "ray");
        const string Finding = "approver-replaced | user:meg@example.com | Changed the requester's manager";
        (await site.ExceptionsAsync(id, "actor", "details")).ShouldBe([Finding]);
        await site.PostAsync(Other, "/api/people/ray@example.com/erase", new { reason = "He asked for it." });
        (await site.ExceptionsAsync(id, "actor", "details"))
            .ShouldBe(["approver-replaced | user:meg@example.com | Changed the manager of an erased user, who may be the requester"]);
    }

    [Fact]
    public async Task Operator_takes_away_the_role_of_the_approver()
    {
        using var ida = await site.JoinAsync(Other, "ida", ["operator", "approver"]);
        using var lou = await site.JoinAsync(Other, "lou", ["approver"]);

        await EditAsync(ida, "lou", ("roles", "approver"), ("roles", "auditor"));
        await EditAsync(ida, "lou", ("roles", "requester"));

        await ShouldBeReportedAsync(await ApproveAsFallbackAsync("ida", "user:lou@example.com"), "ida", "lou");
    }

    [Fact]
    public async Task Operator_empties_the_group()
    {
        using var jo = await site.JoinAsync(Other, "jo", ["operator", "approver"]);
        using var sam = await site.JoinAsync(Other, "sam", ["approver"], "security");

        (await LocalSite.SubmitAsync(jo, "/groups/remove", ("group", "security"), ("name", "sam@example.com"))).Status.ShouldBe(303);

        await ShouldBeReportedAsync(await ApproveAsFallbackAsync("jo", "group:security"), "jo", "sam");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Deactivation_counts_only_if_it_removed_the_manager(bool isManager)
    {
        var (name, colleague) = isManager ? ("una", "uwe") : ("oda", "otto");
        using var requester = await site.JoinAsync(Other, name, ["operator", "requester"]);
        using var other = await site.JoinAsync(Other, colleague, ["approver"]);
        if (isManager)
            await site.SendAsync(Other, HttpMethod.Patch, $"/api/people/{name}@example.com", new { manager = $"{colleague}@example.com" });
        (await LocalSite.SubmitAsync(requester, "/people/deactivate", ("name", $"{colleague}@example.com"))).Status.ShouldBe(303);

        var id = await ApproveAsFallbackAsync($"{name}-cfo", "manager", requester: name);

        if (isManager)
            await ShouldBeReportedAsync(id, name, colleague);
        else
            (await site.ExceptionsAsync(id)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Operator_deactivates_the_only_member_of_the_group()
    {
        using var pia = await site.JoinAsync(Other, "pia", ["operator", "approver"]);
        using var tom = await site.JoinAsync(Other, "tom", ["approver"], "legal");
        using var bystander = await site.JoinAsync(Other, "zed", ["approver"], "sales");
        foreach (var name in (string[])["tom", "zed"])
            (await LocalSite.SubmitAsync(pia, "/people/deactivate", ("name", $"{name}@example.com"))).Status.ShouldBe(303);

        await ShouldBeReportedAsync(await ApproveAsFallbackAsync("pia", "group:legal"), "pia", "tom");
    }

    [Fact]
    public async Task Erased_approver_is_replaced_by_the_fallback()
    {
        using var eve = await site.JoinAsync(Other, "eve", ["approver"]);
        using var kim = await site.JoinAsync(Other, "kim", ["approver"]);
        await PutPolicyAsync("kim", "user:eve@example.com");

        await site.PostAsync(Other, "/api/people/eve@example.com/erase", new { reason = "She asked for it." });

        var created = await site.PostAsync(TokenOf("rita", "requester"), "/api/approvals", new { title = "Taxi", policy = "kim" });
        created.Json.GetProperty("approvers").EnumerateArray().Single().GetString().ShouldBe("user:kim@example.com");
    }

    private static async Task EditAsync(BrowserClient editor, string name, params (string, string)[] fields)
    {
        var page = await editor.GetAsync($"/people/account?name=user:{name}@example.com");
        var version = page.Text.Split("name=\"version\" value=\"")[1].Split('"')[0];
        var saved = await LocalSite.SubmitAsync(editor, "/people/edit", [("name", $"{name}@example.com"), ("version", version), .. fields]);
        saved.Status.ShouldBe(303);
    }

    private async Task ShouldBeReportedAsync(string id, string actor, string user) =>
        (await site.ExceptionsAsync(id, "actor", "details")).ShouldHaveSingleItem().ShouldEndWith(
            $"user:{actor}@example.com | Changed the access of user:{user}@example.com before the policy used its fallback");

    private async Task<string> ApproveAsFallbackAsync(string fallback, string approver, string requester = "rita")
    {
        await PutPolicyAsync(fallback, approver);
        var id = await site.AskAsync(TokenOf(requester, "requester"), new { title = "Taxi", policy = fallback });
        await site.PostAsync(TokenOf(fallback, "approver"), $"/api/approvals/{id}/approve");
        return id;
    }

    /// <summary>The policy has the name of its fallback.</summary>
    private async Task PutPolicyAsync(string fallback, string approver)
    {
        var rule = new { from = (string[])[approver], fallback = (string[])[$"user:{fallback}@example.com"] };
        await site.SendAsync(Other, HttpMethod.Put, $"/api/policies/{fallback}", new { stages = new[] { new { rules = new[] { rule } } } });
    }
}
