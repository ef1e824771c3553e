using System.Net;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>Uses the page that asks for a recent sign-in, as a browser without JavaScript does.</summary>
public static class SignInPrompt
{
    public static Task<BrowserResponse> AnswerPromptAsync(
        this BrowserClient browser, BrowserResponse prompt, params (string Name, string Value)[] proof) =>
        PostAsync(browser, WebUtility.HtmlDecode(ActionOf(prompt)), prompt, proof);

    /// <returns>The response to the form that needed the sign-in.</returns>
    public static async Task<BrowserResponse> SignInAgainAsync(this BrowserClient browser, BrowserResponse prompt, string password = "")
    {
        (string, string)[] proof = [("signInPassword", password)];
        var redirect = await browser.AnswerPromptAsync(prompt, proof);
        redirect.Status.ShouldBe(307, redirect.VisibleText());
        return await PostAsync(browser, redirect.Header("Location")!, prompt, proof);
    }

    private static Task<BrowserResponse> PostAsync(BrowserClient browser, string path, BrowserResponse prompt, (string, string)[] proof) =>
        browser.PostFormAsync(path, FormFields.Of(prompt.Text, ActionOf(prompt)).With(proof), ("Sec-Fetch-Site", "same-origin"));

    private static string ActionOf(BrowserResponse prompt) => prompt.Text.Split('"')
        .FirstOrDefault(part => part.StartsWith("/sign-in/again?", StringComparison.Ordinal))
        .ShouldNotBeNull($"{prompt.Status}: {prompt.VisibleText()}");
}
