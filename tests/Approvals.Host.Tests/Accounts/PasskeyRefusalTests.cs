using Approvals.Application.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>Each refused answer differs in one respect from an answer that the server accepts.</summary>
[Trait("Tier", "CI")]
[Collection(WithPasskeySite.Name)]
public sealed class PasskeyRefusalTests(SharedPasskeySite shared) : IAsyncLifetime
{
    private const string Origin = SharedPasskeySite.Origin;
    private const string SignInPath = "/sign-in/passkey";
    private const string ConfirmPath = "/sign-in/again";
    private const string AddPath = "/settings/passkeys";

    private static readonly Dictionary<string, Action<SoftwareAuthenticator>> Faults = new(StringComparer.Ordinal)
    {
        ["another host"] = passkey => passkey.Origin = "http://other.example:8080",
        ["a subdomain"] = passkey => passkey.Origin = "http://wiki.localhost:8080",
        ["another port"] = passkey => passkey.Origin = "http://localhost:8081",
        ["another scheme"] = passkey => passkey.Origin = "https://localhost:8080",
        ["a frame"] = passkey => passkey.IsFramed = true,
        ["another relying party"] = passkey => passkey.RelyingParty = "other.example",
        ["no user verification"] = passkey => passkey.VerifiesUser = false,
    };

    private readonly string name = Unique.Email("ann");
    private readonly SoftwareAuthenticator laptop = new(Origin);
    private readonly SoftwareAuthenticator phone = new(Origin);
    private LocalSite site = null!;

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    public async Task InitializeAsync() => site = await shared.OnAsync("sqlite");

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [MemberData(nameof(FaultNames))]
    public async Task Faulty_answer_cannot_sign_in_confirm_or_enroll(string fault)
    {
        using var browser = await EnrollAsync(name, laptop);
        await ShouldAcceptAsync(browser, laptop);
        Faults[fault](laptop);
        Faults[fault](phone);

        await ShouldRefuseAsync(browser, laptop);
        (await browser.AddPasskeyAsync(phone)).Status.ShouldBe(422);
        (await browser.GetAsync(AddPath)).Text.ShouldNotContain(phone.Id);
    }

    [Theory]
    [InlineData("SignIn", SignInPath)]
    [InlineData("Confirm", ConfirmPath)]
    public async Task Replayed_answer_is_refused_with_its_own_challenge_and_with_a_new_one(string ceremony, string path)
    {
        using var browser = await EnrollAsync(name, laptop);
        var answer = await browser.AnswerChallengeAsync(ceremony, laptop.Get);
        (await browser.PostWithTokenAsync(path, answer)).Status.ShouldBe(303);

        ShouldBeRefusal(await browser.PostWithTokenAsync(path, answer));
        ShouldBeRefusal(await browser.PostWithTokenAsync(path, await browser.AnswerChallengeAsync(ceremony, _ => answer[1].Value)));
    }

    [Fact]
    public async Task Only_one_of_several_concurrent_copies_of_an_answer_is_accepted()
    {
        using var browser = await EnrollAsync(name, laptop);
        var answer = await browser.AnswerChallengeAsync("Confirm", laptop.Get);

        var responses = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => browser.PostWithTokenAsync(ConfirmPath, answer)));
        responses.Select(response => response.Status).Order().ShouldBe([303, 401, 401, 401]);
    }

    [Fact]
    public async Task Answer_is_refused_in_another_browser_for_another_purpose_and_after_its_challenge_expires()
    {
        using var browser = await EnrollAsync(name, laptop);
        using var other = site.Host.Visitor();
        ShouldBeRefusal(await other.PostWithTokenAsync(SignInPath, await browser.AnswerChallengeAsync("SignIn", laptop.Get)));
        ShouldBeRefusal(await browser.PostWithTokenAsync(SignInPath, await browser.AnswerChallengeAsync("Confirm", laptop.Get)));

        var late = await browser.AnswerChallengeAsync("SignIn", laptop.Get);
        await site.AgeAsync("passkey_challenges", "expires_at", IPasskeyChallenges.Lifetime);
        ShouldBeRefusal(await browser.PostWithTokenAsync(SignInPath, late));
    }

    [Fact]
    public async Task Passkey_of_another_user_cannot_confirm_sign_in_be_added_or_be_removed()
    {
        using var browser = await EnrollAsync(name, laptop);
        using var other = await EnrollAsync("other-" + name, phone);
        (await browser.PostWithTokenAsync(AddPath + "/remove", ("id", phone.Id), ("password", OtherPassword))).Status.ShouldBe(422);
        await ShouldAcceptAsync(other, phone);
        ShouldBeRefusal(await ConfirmAsync(browser, phone));

        // The signature does not cover the user handle.
        phone.UserHandle = laptop.UserHandle;
        await ShouldRefuseAsync(browser, phone);
        (await browser.AddPasskeyAsync(phone)).Status.ShouldBe(422);
    }

    [Fact]
    public async Task Signature_of_another_key_is_refused()
    {
        using var browser = await EnrollAsync(name, laptop);
        laptop.Key = SoftwareAuthenticator.NewKey();
        await ShouldRefuseAsync(browser, laptop);
    }

    [Theory]
    [InlineData(7u, 401)]
    [InlineData(0u, 401)]
    [InlineData(8u, 303)]
    public async Task Signature_counter_must_advance_once_it_is_in_use(uint next, int status)
    {
        using var browser = await EnrollAsync(name, laptop);
        laptop.SignCount = 7;
        (await ConfirmAsync(browser, laptop)).Status.ShouldBe(303);

        laptop.SignCount = next;
        (await browser.SignInWithPasskeyAsync(laptop)).Status.ShouldBe(status);
    }

    [Fact]
    public async Task Removed_passkey_is_refused_even_if_it_answered_before_the_removal()
    {
        using var browser = await EnrollAsync(name, laptop);
        (await browser.AddPasskeyAsync(phone)).Status.ShouldBe(303);
        await ShouldAcceptAsync(browser, phone);
        var earlier = await browser.AnswerChallengeAsync("SignIn", phone.Get);
        (await browser.PostWithTokenAsync(AddPath + "/remove", ("id", phone.Id))).Status.ShouldBe(303);

        ShouldBeRefusal(await browser.PostWithTokenAsync(SignInPath, earlier));
        await ShouldRefuseAsync(browser, phone);
        await ShouldAcceptAsync(browser, laptop);
    }

    [Fact]
    public async Task Password_alone_cannot_sign_in_or_confirm()
    {
        using var browser = await EnrollAsync(name, laptop);
        using var visitor = site.Host.Visitor();

        ShouldBeRefusal(await SignInAsync(visitor, name, Password));
        ShouldBeRefusal(await browser.PostWithTokenAsync(ConfirmPath, ("signInPassword", Password)));
    }

    [Fact]
    public async Task Wrong_passwords_do_not_delay_a_passkey()
    {
        using var browser = await EnrollAsync(name, laptop);
        using var visitor = site.Host.Visitor();
        for (var attempt = 0; attempt < 6; attempt++)
            await SignInAsync(visitor, name, OtherPassword);

        await ShouldAcceptAsync(browser, laptop);
    }

    [Fact]
    public async Task Passkey_of_a_deactivated_user_is_refused()
    {
        (await EnrollAsync(name, laptop)).Dispose();
        (await site.CallAsync(Operator, HttpMethod.Patch, "/api/people/" + name, new { active = false })).Status.ShouldBe(200);

        using var visitor = site.Host.Visitor();
        ShouldBeRefusal(await visitor.SignInWithPasskeyAsync(laptop));
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{")]
    [InlineData("""{"id":"AA","type":"public-key","clientExtensionResults":{},"response":null}""")]
    public async Task Malformed_answer_is_refused(string answer)
    {
        using var browser = await site.JoinAsync(name);

        ShouldBeRefusal(await browser.PostWithTokenAsync(SignInPath, await browser.AnswerChallengeAsync("SignIn", _ => answer)));
        (await browser.PostWithTokenAsync(AddPath, await browser.AnswerChallengeAsync("Add", _ => answer))).Status.ShouldBe(422);
    }

    private static async Task<BrowserResponse> ConfirmAsync(BrowserClient browser, SoftwareAuthenticator passkey) =>
        await browser.PostWithTokenAsync(ConfirmPath, await browser.AnswerChallengeAsync("Confirm", passkey.Get));

    private static void ShouldBeRefusal(BrowserResponse response)
    {
        response.Status.ShouldBe(401);
        response.SetCookie("approvals").ShouldBeNull();
        response.SetCookie("approvals-confirmed").ShouldBeNull();
    }

    private async Task<BrowserClient> EnrollAsync(string user, SoftwareAuthenticator passkey)
    {
        var browser = await site.JoinAsync(user);
        var added = await browser.AddPasskeyAsync(passkey);
        added.Status.ShouldBe(303, added.Text);
        return browser;
    }

    private async Task ShouldAcceptAsync(BrowserClient signedIn, SoftwareAuthenticator passkey)
    {
        using var visitor = site.Host.Visitor();
        (await visitor.SignInWithPasskeyAsync(passkey)).SetCookie("approvals").ShouldNotBeNull();
        (await ConfirmAsync(signedIn, passkey)).SetCookie("approvals-confirmed").ShouldNotBeNull();
    }

    private async Task ShouldRefuseAsync(BrowserClient signedIn, SoftwareAuthenticator passkey)
    {
        using var visitor = site.Host.Visitor();
        ShouldBeRefusal(await visitor.SignInWithPasskeyAsync(passkey));
        ShouldBeRefusal(await ConfirmAsync(signedIn, passkey));
    }
}
