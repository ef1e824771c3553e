using Approvals.Channels.Email;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
[Collection(WithMailboxSite.Name)]
public sealed class EmailedInvitationTests(SharedMailboxSite shared)
{
    private readonly Mailbox mailbox = new();

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [Fact]
    public async Task Link_goes_only_to_the_mailbox_unless_the_operator_asks_for_it()
    {
        await using var site = await StartAsync("sqlite", mailbox, ("Channels:Email:AllowedDomains:0", "example.com"));
        string[] roles = ["operator"];
        var invited = await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name = Ann, roles, send = true });
        invited.Status.ShouldBe(201);
        invited.Text.ShouldContain("\"url\":null");
        using var ann = site.Host.Visitor();
        (await SubmitAsync(ann, await mailbox.NextLinkAsync(), ("password", Password))).Status.ShouldBe(303);

        var page = await FollowAsync(ann, await SubmitAsync(ann, "/people/invite", ("name", Bob)));
        page.Text.ShouldContain("The link has been emailed");
        page.Text.ShouldNotContain("/invite/");
        var mail = await mailbox.NextAsync();
        mail.To.ShouldBe(Bob);
        mail.Text.ShouldContain($"{Ann} invited you");
        mail.Html.ShouldContain($"href=\"{Mailbox.LinkIn(mail)}\"");
        (await FollowAsync(ann, await SubmitAsync(ann, "/people/reset", ("name", Bob), ("send", "false")))).Text.ShouldContain("/invite/");

        foreach (var name in (string[])["carl", "carl@example.org"])
        {
            (await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name, send = true })).Status.ShouldBe(400);
            (await FollowAsync(ann, await SubmitAsync(ann, "/people/invite", ("name", name)))).Text.ShouldContain("/invite/");
        }
    }

    [MatrixTheory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Invitation_of_a_deactivated_user_says_that_it_reactivates_the_account(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var bob = await site.JoinAsync(Bob, ["approver"]);
        using var visitor = site.Host.Visitor();
        await SubmitAsync(ann, "/people/reset", ("name", Bob));
        (await shared.Mailbox.NextToAsync(Bob)).Text.ShouldContain("requested a password reset");

        (await SubmitAsync(ann, "/people/deactivate", ("name", Bob))).Status.ShouldBe(303);
        await SubmitAsync(ann, "/people/reset", ("name", Bob));

        var mail = await shared.Mailbox.NextToAsync(Bob);
        mail.Text.ShouldContain("reactivate your account");
        mail.Text.ShouldNotContain("ignore");
        var link = Mailbox.LinkIn(mail).AbsolutePath;
        (await visitor.GetAsync(link)).Text.ShouldContain("This reactivates your account.");
        (await SubmitAsync(visitor, link, ("password", Password))).Status.ShouldBe(303);
    }

    [MatrixTheory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Failed_email_is_reported_without_the_token_and_its_link_is_revoked(string provider)
    {
        await using var site = await StartAsync(provider, mailbox);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        mailbox.Reply = mail => throw new MailRefusedException(554, $"Blocked URL {Mailbox.LinkIn(mail)}");
        BrowserResponse[] responses =
        [
            await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name = Bob, send = true }),
            await SubmitAsync(ann, "/people/invite", ("name", "cy@example.com")),
            await SubmitAsync(ann, "/people/reset", ("name", Bob)),
        ];

        foreach (var response in responses)
        {
            var link = await mailbox.NextLinkAsync();
            response.Status.ShouldBe(424);
            response.Text.ShouldContain("Blocked URL");
            string.Concat([response.Text, .. site.Host.Log]).ShouldNotContain(link[^40..]);
            (await ann.GetAsync(link)).Status.ShouldBe(404);
        }

        responses[^1].Text.ShouldContain("Email failed, link revoked");
        site.Host.Log.ShouldContain(line => line.Contains("Could not email", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Refused_invitation_says_that_the_account_exists_and_its_address_can_be_corrected()
    {
        const string Typo = "bob@exmaple.com";
        await using var site = await StartAsync("sqlite", mailbox);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        mailbox.Reply = mail => mail.To == Typo ? throw new MailRefusedException(550, "No such domain") : Task.CompletedTask;

        var failed = await SubmitAsync(
            ann, "/people/invite", ("name", Typo), ("roles", "approver"), ("groups", "legal"), ("logins", "bob-acme"));

        const string Offer = "The account exists and counts as a member.*Correct the address Deactivate the account";
        failed.VisibleText().ShouldMatch("The email wasn't sent.*No such domain.*" + Offer);
        (await ann.TextAsync("/people/account?name=" + Typo)).ShouldMatch(Offer);

        var form = await ann.GetAsync("/people/invite?replaces=" + Typo);
        var corrected = await FollowAsync(ann, await ann.SubmitAsync(form, "/people/invite", ("name", Bob)));

        corrected.Text.ShouldContain("The link has been emailed");
        corrected.Text.ShouldContain("name=\"logins\" value=\"bob-acme\"");
        var members = await ann.TextAsync("/groups/members?group=legal");
        members.ShouldContain(Bob);
        members.ShouldNotContain(Typo);
    }
}
