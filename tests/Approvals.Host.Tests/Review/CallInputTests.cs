using System.Net;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Review;

/// <summary>A request with the input <c>amount</c> for the call <c>refund(amount=500)</c>.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class CallInputTests(SharedBrowserTestHost shared)
{
    private const string Ann = "ann-call@company.com";

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Every_form_shows_the_argument_as_a_fact_and_links_to_request_changes()
    {
        using var ann = await site.SignedInAsync(Ann, "approver");
        var id = await AskAsync();
        var link = Guid.NewGuid().ToString("N");
        var token = new ConfirmToken(Guid.Parse(id), Principal.User(Ann), 1);
        await site.Services.GetRequiredService<IConfirmTokens>()
            .AddAsync(ConfirmLinkIssuer.DigestOf(link), token, TimeSpan.FromDays(1), default);

        foreach (var path in new[] { "/approvals/" + id, "/embed/cards/" + id, "/r/" + link })
        {
            var html = WebUtility.HtmlDecode((await ann.GetAsync(path)).Text);
            html.ShouldMatch(@"from the call:[\s\S]*Amount: 500[\s\S]*Answers do not change the call", path);
            html.ShouldContain($"/approvals/{id}/request-changes", customMessage: path);
            html.ShouldNotMatch("name=\"input.amount\"|data-input=\"amount\"", path);
        }
    }

    [Fact]
    public async Task Only_the_argument_can_be_approved()
    {
        using var ann = await site.SignedInAsync(Ann, "approver");
        var id = await AskAsync();
        var approve = $"/approvals/{id}/approve";

        var refused = await ann.CallAsync(HttpMethod.Post, "/api" + approve, new { inputs = new { amount = 200 } });
        refused.Status.ShouldBe(409);
        refused.Text.ShouldContain("inputs-conflict");

        var fields = FormFields.Of((await ann.GetAsync(approve)).Text, approve);
        (await ann.PostFormAsync(approve, [.. fields], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
        var decision = (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("decision");
        decision.GetProperty("inputs").GetRawText().ShouldBe("""{"amount":500}""");
    }

    private async Task<string> AskAsync()
    {
        using var agent = await site.SignedInAsync("agent-call@company.com", "requester");
        var created = await agent.CallAsync(HttpMethod.Post, "/api/approvals", new
        {
            title = "Refund",
            approvers = new[] { "user:" + Ann },
            context = new { toolCall = new { name = "refund", arguments = new { amount = 500 } } },
            inputs = new[] { new { name = "amount", label = "Amount", type = "number", required = true } },
        });
        return created.Json.GetProperty("id").GetString()!;
    }
}
