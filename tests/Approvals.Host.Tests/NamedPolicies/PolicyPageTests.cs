using Approvals.Application.Commands;
using Approvals.Application.Gateway;
using Approvals.Domain;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.NamedPolicies;

/// <summary>The pages of named policies, and what the pages of an approval say about its policy, who started the run, and what became of the approval.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class PolicyPageTests(SharedBrowserTestHost shared)
{
    private static readonly Caller Ci = new(Principal.Service("ci-policy"), [], Roles.Requester);
    private static readonly Caller Ann = new(Principal.User("ann-policy@company.com"), [], Roles.Approver);

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Policy_is_told_in_words_with_whom_it_binds_and_what_each_version_changed()
    {
        using var root = await site.SignedInAsync("root-words@company.com", "operator");
        (await PutAsync(root, new
        {
            description = "Deployments",
            requesters = new[] { "service:words", "group:words-*" },
            stages = new[] { new { rules = new[] { new { from = new[] { "group:security" }, min = 2 }, new { from = new[] { "group:legal" }, min = 1 } } } },
            timeoutMs = 1_800_000,
            audiences = new[] { "vault" },
            redeemCauses = new[] { "votes", "override" },
        })).Status.ShouldBe(201);
        (await PutAsync(root, new { requesters = new[] { "service:words" }, approvers = new[] { "user:ann@company.com" }, timeoutMs = (long?)null })).Status.ShouldBe(200);

        var first = await root.TextAsync("/policies/words?version=1");
        first.ShouldContain("Who approves 2 people from security and 1 person from legal");
        first.ShouldContain("If there's no decision within 30 min, the request is rejected.");
        first.ShouldContain("Only words and group:words-*. A listed requester can use only the policies that list it and, if it's a");
        var chips = (await root.GetAsync("/policies/words?version=1")).Text;
        foreach (var (kind, name) in new[] { ("group", "security"), ("group", "legal"), ("service", "words") })
            chips.ShouldContain($"aria-label=\"{kind}\"></span><bdi class=\"who\" title=\"{kind}:{name}\">{name}</bdi>");
        first.ShouldContain("An approval can be redeemed for vault.");
        first.ShouldContain("An approval can be redeemed only if its cause is votes or override.");
        first.ShouldContain("This isn't the latest version.");
        var newest = await root.TextAsync("/policies/words");
        newest.ShouldMatch("Who can request Only words. [^.]*. Who approves ann@company.com Time to decide There is no deadline.");
        newest.ShouldMatch(@"Time to decide\s+timeoutMs\s*30 min\s*→\s*never");
        newest.ShouldMatch(@"Stages\s*not set\s*Before:\s*2 people from security and 1 person from legal");
        newest.ShouldMatch(@"Audiences\s*vault\s*→\s*not set");
        newest.ShouldMatch(@"Requesters\s*group:words-\* removed");
        newest.ShouldMatch("Version 2 by root-words");
        (await root.TextAsync("/policies")).ShouldMatch(@"words words (user:)?ann(@company\.com)? No deadline");

        (await root.CallAsync(HttpMethod.Delete, "/api/policies/words")).Status.ShouldBe(204);
        (await root.TextAsync("/policies/words")).ShouldContain("This policy has been deleted and can't be used for new requests.");
        using var sam = await site.SignedInAsync("sam-words@company.com");
        (await sam.GetAsync("/policies/words")).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Timeline_of_an_approval_says_under_which_policy_who_started_it_and_what_was_redeemed()
    {
        var id = await AskAsync(validForMs: 3_600_000);
        using var ann = await site.SignedInAsync(Ann.Self.Name, "approver");
        const string Starter = "Started by eva, according to [service] ci-policy";
        (await ann.GetAsync($"/approvals/{id}")).TextWithIcons().ShouldContain(Starter);
        (await ann.TextAsync($"/approvals/{id}")).ShouldContain("Set by policy production-deploy, version 3.");
        (await ann.GetAsync($"/approvals/{id}/approve")).TextWithIcons().ShouldContain(Starter);
        (await ann.TextAsync($"/approvals/{id}/context")).ShouldContain("under policy production-deploy, version 3");
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        (await SendAsync(id, new ApprovalCommand.Redeem(Ci, "vault") { IsAudienceAllowed = true, TokenId = Guid.NewGuid(), KeyId = "key", LifetimeMs = 60_000 })).Refusal.ShouldBeNull();

        var page = (await ann.GetAsync($"/approvals/{id}")).TextWithIcons();
        page.ShouldContain("Valid until");
        page.ShouldContain("[service] ci-policy redeemed this approval for vault just now.");
        var timeline = (await ann.GetAsync($"/approvals/{id}/timeline")).TextWithIcons();
        foreach (var said in new[] { "[service] ci-policy created the request under policy production-deploy, version 3 and reported that eva started the run", "ann-policy approved", "was approved", "redeemed this approval for vault" })
            timeline.ShouldContain(said);
        (await ann.GetAsync("/history?requester=service%3Aci-policy")).Text.ShouldContain("Policy production-deploy, version 3");
    }

    [Fact]
    public async Task Request_that_a_newer_one_replaced_leads_to_the_newer_one()
    {
        var (id, newer) = (await AskAsync(), await AskAsync());
        (await SendAsync(id, new ApprovalCommand.Supersede(newer))).Refusal.ShouldBeNull();
        using var ann = await site.SignedInAsync(Ann.Self.Name, "approver");
        var page = (await ann.GetAsync($"/approvals/{id}")).Text;
        page.ShouldContain("Cancelled because a newer request replaced it,");
        page.ShouldContain($"<a class=\"button\" href=\"/approvals/{newer}\">Open the newer request</a>");
        page.ShouldNotContain("data-vote");
        var history = (await ann.GetAsync("/history?requester=service%3Aci-policy")).Text;
        history.ShouldMatch($"<a href=\"/approvals/{newer}\\?back=[^\"]+\">A newer request</a>");
    }

    [Fact]
    public async Task Approval_that_does_not_count_any_more_is_shown_as_expired()
    {
        var id = await AskAsync(validForMs: 1);
        using var ann = await site.SignedInAsync(Ann.Self.Name, "approver");
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        await Testing.Eventually.Async(async () => (await ann.TextAsync($"/approvals/{id}")).Contains("Expired on", StringComparison.Ordinal));
    }

    private static Task<BrowserResponse> PutAsync(BrowserClient person, object policy) => person.CallAsync(HttpMethod.Put, "/api/policies/words", policy);

    /// <summary>Asks as a program does whose requests are made under a policy.</summary>
    private async Task<Guid> AskAsync(long? validForMs = null)
    {
        var request = new ApprovalRequest
        {
            Title = "Deploy",
            ContextHash = Testing.Some.Request().ContextHash,
            Requester = Ci.Self,
            Initiator = Principal.User("eva@company.com"),
            Policy = new PolicyReference("production-deploy", 3),
            ValidForMs = validForMs,
            Stages = [new Stage(null, [new Rule([Ann.Self], 1)])],
        };
        var gateway = site.Services.GetRequiredService<IApprovalGateway>();
        var asked = await gateway.AskAsync(gateway.NewId(), new ApprovalCommand.Create(Ci, request, MinimumPolicy.None), default);
        asked.Refusal.ShouldBeNull();
        return asked.Approval!.Id;
    }

    private Task<CommandResult> SendAsync(Guid id, ApprovalCommand command) => site.Services.GetRequiredService<ApprovalCommandService>().SendAsync(id, command, default);
}
