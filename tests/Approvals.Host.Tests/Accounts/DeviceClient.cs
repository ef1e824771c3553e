using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Accounts;

/// <summary>A program that has started the device flow.</summary>
internal sealed record DeviceClient(BrowserTestHost Host, string DeviceCode, string UserCode)
{
    public static async Task<DeviceClient> StartAsync(BrowserTestHost host, string scope = "")
    {
        using var program = host.Visitor();
        var answer = await program.PostFormAsync("/api/device/code", [("client_id", "test"), ("scope", scope), ("host", "<b>laptop</b>")]);
        answer.Status.ShouldBe(200, answer.Text);
        return new DeviceClient(host, answer.Json.GetProperty("device_code").ToString(), answer.Json.GetProperty("user_code").ToString());
    }

    /// <returns>The token of the browser's user.</returns>
    public static async Task<string> SignInAsync(BrowserTestHost host, BrowserClient browser, string scope = "")
    {
        var device = await StartAsync(host, scope);
        (await device.AnswerAsync(browser, "confirm")).Status.ShouldBe(303);
        return (await device.PollAsync()).Json.GetProperty("access_token").ToString();
    }

    public Task<BrowserResponse> AnswerAsync(BrowserClient browser, string answer) =>
        LocalSite.SubmitAsync(browser, "/device", ("code", UserCode), ("answer", answer));

    public async Task<BrowserResponse> PollAsync()
    {
        using var program = Host.Visitor();
        return await program.PostFormAsync(
            "/api/device/token", [("grant_type", "urn:ietf:params:oauth:grant-type:device_code"), ("device_code", DeviceCode)]);
    }

    public async Task<string> ErrorAsync() => (await PollAsync()).Json.GetProperty("error").ToString();
}
