using System.Net;
using Approvals.Application.Callers;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Groups;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Deliveries;

/// <summary>Email addresses that no sign-in has shown, as recipients and as voters.</summary>
[Trait("Tier", "CI")]
public sealed class UnknownAddressTests(GroupMemberTests.Site site) : IClassFixture<GroupMemberTests.Site>
{
    private const string Outsider = "eve@outside.example";

    private static readonly User Root = User.Of("root@example.com", ["operator", "requester"]);

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Address_that_a_request_adds_under_a_policy_needs_a_known_domain(string provider)
    {
        var database = provider == "postgres" ? await PreparedDatabase.OnPostgresAsync() : null;
        await using var service = new Service(provider, database, site.Settings)
        {
            ChangeServices = services => services.AddSingleton<IMailTransport>(site),
        };
        string[] approvers = ["user:nobody"];
        string[] notifyChannels = ["email"];
        string[] notifyUsers = [Outsider, "colleague@example.com"];
        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/open", new { approvers, notifyChannels })).Expect(201);
        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/listed", new { approvers, notifyChannels, notifyUsers })).Expect(201);

        var added = await service.CreateAsync(Root, new { title = "Added " + provider, policy = "open", notifyUsers });
        await service.CreateAsync(Root, new { title = "Listed " + provider, policy = "listed" });

        await Eventually.Async(() => WasSent("Added", "colleague@example.com") && WasSent("Listed", Outsider));
        await Eventually.Async(async () => (await service.GetAsync(Root, "/api/deliveries?status=failed")).Text.Contains(added.Id));
        (await service.GetAsync(Root, "/api/deliveries?status=failed")).Text.ShouldContain("Channels:Email:AllowedDomains");
        WasSent("Added", Outsider).ShouldBeFalse();

        bool WasSent(string title, string to) => site.Mails.Any(mail => mail.To == to && mail.Text.Contains($"{title} {provider}"));
    }

    [Fact]
    public async Task Address_without_a_sign_in_cannot_vote_if_people_sign_in_by_subject()
    {
        (string, string)[] provider = [("Auth:Oidc:Authority", $"https://127.0.0.1:{Ports.Free()}"), ("Auth:Oidc:ClientId", "approvals")];
        await using var service = new Service("sqlite", null, [.. site.Settings, .. provider])
        {
            ChangeServices = services => services.AddSingleton<IMailTransport>(site),
        };
        var ann = User.Approver("ann@example.com");
        site.Slack.Add(ann.Name, "U0ANN");
        var approval = await service.CreateAsync(Root, new { title = "Deploy", approvers = (string[])["user:" + ann.Name] });
        var link = new ConfirmToken(Guid.Parse(approval.Id), Principal.User(ann.Name), 1);
        var tokens = service.Services.GetRequiredService<IConfirmTokens>();
        await tokens.AddAsync(ConfirmLinkIssuer.DigestOf("token"), link, TimeSpan.FromDays(1), default);

        await Scim.SlackPress.ApproveAsync(service.Services, approval.Id, "U0ANN");
        using var form = new FormUrlEncodedContent([new("verdict", "approve")]);
        using var refused = await service.Client.PostAsync("/r/token", form);

        site.Slack.CallsOf("chat.postEphemeral").ShouldHaveSingleItem().Body.GetProperty("text").GetString()!
            .ShouldContain(TrustedRights.UnlinkedAddress.Detail);
        refused.StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await refused.Content.ReadAsStringAsync()).ShouldContain("Auth:Jwt:NameClaim");
        (await approval.Get(Root)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);

        (await service.GetAsync(ann, "/api/me")).Expect(200);
        using var accepted = await service.Client.PostAsync("/r/token", form);
        accepted.StatusCode.ShouldBe(HttpStatusCode.OK);
    }
}
