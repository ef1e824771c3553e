using System.Text.Json;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Accounts;

/// <summary>Sends the requests that a passkey button sends.</summary>
internal static class PasskeyClient
{
    public static async Task<BrowserResponse> AddPasskeyAsync(this BrowserClient browser, SoftwareAuthenticator authenticator) =>
        await browser.PostWithTokenAsync("/settings/passkeys", await browser.AnswerChallengeAsync("Add", authenticator.Create));

    public static async Task<BrowserResponse> SignInWithPasskeyAsync(this BrowserClient browser, SoftwareAuthenticator authenticator) =>
        await browser.PostWithTokenAsync("/sign-in/passkey", await browser.AnswerChallengeAsync("SignIn", authenticator.Get));

    /// <returns>The form fields that carry the answer to a new challenge.</returns>
    public static async Task<(string Name, string Value)[]> AnswerChallengeAsync(
        this BrowserClient browser, string ceremony, Func<JsonElement, string> answer)
    {
        var challenge = await browser.PostWithTokenAsync("/passkeys/challenge", ("ceremony", ceremony));
        challenge.Status.ShouldBe(200, challenge.Text);
        var id = challenge.Json.GetProperty("id").GetString()!;
        return [("passkeyChallenge", id), ("passkey", answer(challenge.Json.GetProperty("options")))];
    }

    public static async Task<BrowserResponse> PostWithTokenAsync(
        this BrowserClient browser, string path, params (string Name, string Value)[] fields) =>
        await browser.PostFormAsync(path, [await browser.FormTokenAsync(), .. fields], ("Sec-Fetch-Site", "same-origin"));
}
