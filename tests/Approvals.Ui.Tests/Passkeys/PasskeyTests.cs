using System.Globalization;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Passkeys;

/// <summary>Uses passkeys in Chromium. Every challenge comes from the second node, and its answer goes to the first node.</summary>
[Trait("Tier", "Release")]
public sealed class PasskeyTests(PasskeyTests.ProductionSite site) : IClassFixture<PasskeyTests.ProductionSite>
{
    private const string Password = "walnut ferry lantern";
    private const string NewPassword = "granite meadow violin";

    private readonly List<string> faults = [];
    private int challenges;

    [Fact]
    public async Task User_enrolls_signs_in_confirms_a_vote_removes_a_passkey_and_recovers_from_losing_the_last_one()
    {
        await using var ann = await OpenBrowserAsync();
        var first = await VirtualAuthenticator.AddAsync(ann.Page);
        await AcceptLinkAsync(ann, Password, "Create account");
        await AddPasskeyAsync(ann, "Desk key");
        await Expect(ann.Page.GetByRole(AriaRole.Heading, new() { Name = "Add a second passkey" })).ToBeVisibleAsync();
        await CheckPageAsync(ann, "first passkey");
        await first.PutAwayAsync();
        var spare = await VirtualAuthenticator.AddAsync(ann.Page);
        await AddPasskeyAsync(ann, "Spare key");

        (await SignInAsync(ann, Password)).ShouldBeFalse("a password alone");
        await CheckPageAsync(ann, "sign-in");
        site.SetClock(minutes: -6);
        (await SignInAsync(ann)).ShouldBeTrue();
        site.SetClock(minutes: 0);
        await ConfirmVoteAsync(ann);

        await ChooseRemoveAsync(ann, "Spare key");
        await ann.GoAsync(ann.Button("Remove passkey"));
        (await SignInAsync(ann)).ShouldBeFalse("a removed passkey");
        await spare.PutAwayAsync();
        await first.PickUpAsync();
        (await SignInAsync(ann)).ShouldBeTrue();

        await AcceptLinkAsync(ann, NewPassword, "Reset sign-in");
        (await SignInAsync(ann)).ShouldBeFalse("a passkey that was lost");
        (await SignInAsync(ann, NewPassword)).ShouldBeTrue();
        await ann.OpenAsync("/settings/passkeys");
        await AddPasskeyAsync(ann, "New key");
        await ReturnToPasswordAsync(ann, "New key");

        challenges.ShouldBe(8);
        faults.ShouldBeEmpty();
        ann.Complaints.ShouldBeEmpty();
    }

    private static async Task AddPasskeyAsync(Person person, string name)
    {
        await person.Page.GetByPlaceholder("Work laptop").FillAsync(name);
        await person.GoAsync(person.Button("Add a passkey"));
        await Expect(person.Page.Locator("main")).ToContainTextAsync("Passkey added.");
        await Expect(person.Page.Locator("table")).ToContainTextAsync(name);
    }

    /// <param name="password">Null to use a passkey.</param>
    private static async Task<bool> SignInAsync(Person person, string? password = null)
    {
        await person.LoseSessionAsync();
        await person.OpenAsync("/sign-in");
        if (password is not null)
        {
            await person.Page.Locator("[name=name]").FillAsync(person.Name);
            await person.Page.Locator("[type=password]").FillAsync(password);
        }

        await person.GoAsync(person.Button(password is null ? "Sign in with a passkey" : "Sign in"));
        return await person.Page.Locator($"html[data-person='user:{person.Name}']").CountAsync() == 1;
    }

    private static async Task ChooseRemoveAsync(Person person, string name)
    {
        await person.OpenAsync("/settings/passkeys");
        var row = person.Page.Locator("tr", new() { HasText = name });
        await row.Locator("summary").ClickAsync();
        await row.GetByText("Remove", new() { Exact = true }).ClickAsync();
        await Expect(person.Button("Remove passkey")).ToBeVisibleAsync();
        await person.Page.WaitForLoadStateAsync();
    }

    private async Task<Person> OpenBrowserAsync()
    {
        var second = await site.SecondAsync();
        var person = await Person.SignedOutAsync(site, "ann@example.com", $"http://localhost:{site.First.Port}");
        await person.Page.RouteAsync("**/passkeys/challenge", async route =>
        {
            // Like a load balancer, this keeps the browser's headers.
            var headers = await route.Request.AllHeadersAsync();
            headers["host"] = new Uri(person.Url).Authority;
            var response = await route.FetchAsync(new() { Url = second.Url + "/passkeys/challenge", Headers = headers });
            challenges++;
            await route.FulfillAsync(new() { Response = response });
        });
        return person;
    }

    private async Task AcceptLinkAsync(Person person, string password, string button)
    {
        var invitation = await site.OperateAsync("/api/invitations", new { name = person.Name });
        await person.LoseSessionAsync();
        await person.OpenAsync(new Uri(invitation.GetProperty("url").GetString()!).AbsolutePath);
        await CheckPageAsync(person, button);
        await person.Page.Locator("[type=password]").FillAsync(password);
        var addPasskey = person.Page.GetByLabel("Add a passkey next");
        (await addPasskey.IsCheckedAsync()).ShouldBe(button == "Reset sign-in");
        await addPasskey.CheckAsync();
        await person.GoAsync(person.Button(button));
    }

    private async Task ConfirmVoteAsync(Person person)
    {
        await site.PutPolicyAsync("production", new { approvers = new[] { "user:" + person.Name }, maxSignInAgeMs = 300_000 });
        var id = await site.AskAsync(new { title = "Deploy checkout 2.4.0", policy = "production" });
        await person.OpenAsync($"/approvals/{id}");
        await person.Button("Approve").ClickAsync();
        await person.Comment.FillAsync("Checked the plan");
        await person.Button("Confirm").ClickAsync();
        await Expect(person.Button("Confirm with a passkey")).ToBeFocusedAsync();
        await CheckPageAsync(person, "vote");
        (await site.ReadAsync(id)).GetProperty("votes").GetArrayLength().ShouldBe(0);

        await person.Button("Confirm with a passkey").ClickAsync();
        await Expect(person.Page.Locator("#request .pill")).ToHaveTextAsync("Approved");
        var vote = (await site.ReadAsync(id)).GetProperty("votes")[0];
        vote.GetProperty("comment").GetString().ShouldBe("Checked the plan");
        vote.GetProperty("signIn").GetProperty("method").GetString().ShouldBe("passkey");
    }

    private async Task ReturnToPasswordAsync(Person person, string lastPasskey)
    {
        await ChooseRemoveAsync(person, lastPasskey);
        await CheckPageAsync(person, "last passkey");
        await person.Page.Locator("[type=password]").FillAsync(Password);
        await person.GoAsync(person.Button("Remove passkey"));
        (await SignInAsync(person, Password)).ShouldBeTrue();
    }

    private async Task CheckPageAsync(Person person, string where)
    {
        faults.AddRange(await person.ViolationsAsync(where));
        faults.AddRange(await person.LayoutFaultsAsync(where));
    }

    /// <summary>Nodes without the development sign-in, which share a clock.</summary>
    public sealed class ProductionSite : BrowserTestSite
    {
        private readonly string clock = Path.GetTempFileName();

        public void SetClock(int minutes) => File.WriteAllText(clock, (minutes * 60).ToString(CultureInfo.InvariantCulture));

        public override async Task DisposeAsync()
        {
            await base.DisposeAsync();
            File.Delete(clock);
        }

        protected override async Task<(string Key, string Value)[]> NewDatabaseAsync()
        {
            SetClock(minutes: 0);
            return [.. await base.NewDatabaseAsync(), ("ASPNETCORE_ENVIRONMENT", "Production"), ("Testing__ClockOffsetFile", clock)];
        }
    }
}
