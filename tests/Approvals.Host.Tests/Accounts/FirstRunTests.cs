using Approvals.Application.Commands;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>When the setup link closes.</summary>
[Trait("Tier", "CI")]
public sealed class FirstRunTests
{
    private const string Bob = "bob@example.com";
    private const string Key = "ak_a-key-for-the-first-run-tests";

    private static readonly (string, string)[] KeySettings =
    [
        ("Auth:ApiKeys:0:Key", Key), ("Auth:ApiKeys:0:Name", "admin"), ("Auth:ApiKeys:0:Roles", "operator,requester"),
    ];

    [MatrixTheory]
    [InlineData("sqlite", "password")]
    [InlineData("sqlite", "token")]
    [InlineData("sqlite", "vote")]
    [InlineData("postgres", "vote")]
    public async Task Setup_closes_when_a_person_signs_in_or_votes_and_stays_closed_after_their_erasure(string provider, string route)
    {
        await using var site = await StartAsync(provider, KeySettings);
        var setup = (await site.Invitations.IssueSetupLinkAsync(default))!.Path;
        using var browser = site.Host.Visitor();
        using var carl = site.Host.Visitor();
        var invitation = await site.CallAsync(Key, HttpMethod.Post, "/api/invitations", new { name = "carl@example.com" });
        var request = await site.CallAsync(Key, HttpMethod.Post, "/api/approvals", new { title = "Deploy" });
        (await browser.GetAsync(setup)).Status.ShouldBe(200, "neither an API key nor an invitation is a sign-in");
        (await DoctorAsync(site)).ShouldMatch("notice setup .*nobody has signed in yet");

        if (route == "password")
            await SubmitAsync(carl, new Uri(invitation.Json.GetProperty("url").GetString()!).AbsolutePath, ("password", Password));
        else if (route == "token")
            await site.CallAsync(Testing.Tokens.Create(Bob, ["approver"], []), HttpMethod.Get, "/api/me");
        else
            await VoteFromSlackAsync(site, request.Json.GetProperty("id").GetGuid());

        (await SubmitAsync(browser, setup, ("name", "eve@example.com"), ("password", Password))).Status.ShouldBe(404);
        (await DoctorAsync(site)).ShouldNotContain("nobody has signed in");
        foreach (var name in new[] { Bob, "carl@example.com" })
            (await site.CallAsync(Key, HttpMethod.Post, $"/api/people/{name}/erase", new { reason = "Requested" })).Status.ShouldBe(200);
        (await browser.GetAsync(setup)).Status.ShouldBe(404);
        (await site.Invitations.IssueSetupLinkAsync(default)).ShouldBeNull();
    }

    /// <summary>A vote from Slack has a name but no credential.</summary>
    private static async Task VoteFromSlackAsync(LocalSite site, Guid id)
    {
        var vote = new ApprovalCommand.CastVote(new Caller(Principal.User(Bob), [], Roles.Approver, Channel.Slack), Verdict.Approve);
        (await site.Host.Services.GetRequiredService<ApprovalCommandService>().SendAsync(id, vote, default)).Refusal.ShouldBeNull();
    }

    private static async Task<string> DoctorAsync(LocalSite site)
    {
        using var output = new StringWriter();
        (string, string)[] settings =
        [
            TestLimits.Setting, ("Database:Provider", site.Database.Provider),
            ("Database:ConnectionString", site.Database.ConnectionString),
        ];
        await OperatorCommands.RunAsync(["doctor"], () => Settings.Read(settings), output, TextWriter.Null);
        return output.ToString();
    }
}
